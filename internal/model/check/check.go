// Package check describes whether a site works, as the API sends it and the command line prints it. node/checks has the
// rules, and origin/events/alert tells the owners.
package check

import (
	"slices"
	"time"
)

// Name identifies a check. Names are public and stable.
type Name string

// The names of the checks.
const (
	Chain         Name = "chain"
	PayingAccount Name = "paying_account"
	Cards         Name = "cards"
	Mail          Name = "mail"
	Backups       Name = "backups"
	Videos        Name = "videos"
	Nodes         Name = "nodes"
	Webhooks      Name = "webhooks" // only on sites that have one
	SSO           Name = "sso"      // only on sites that use single sign-on
	Alerts        Name = "alerts"
)

// State is the verdict of a check.
type State string

// The states of a check.
const (
	OK      State = "ok"
	Warning State = "warning" // it works but needs attention, or has not been tried
	Failing State = "failing" // viewers, buyers or data are affected now
	Off     State = "off"     // it is not set up
)

// Check is the state of one thing that a site needs. Its texts are lower case, without a full stop.
type Check struct {
	Name  Name  `json:"name"`
	State State `json:"state"`
	// Summary says what that means for the site. It names no host, file or person, so the whole team may read it.
	Summary string `json:"summary"`
	Detail  string `json:"detail"`
	Remedy  string `json:"remedy"` // empty if the state is OK
	// Since is when it began to fail; zero in other states.
	Since time.Time `json:"since,omitzero"`
	// Pass is the contract of the first pass that Detail names, and Chain its chain.
	Pass  string `json:"pass,omitempty"`
	Chain uint64 `json:"chain,omitempty"`
}

// Report has all checks of an origin.
type Report struct {
	Checks    []Check   `json:"checks"`
	CheckedAt time.Time `json:"checked_at"`
}

// IsFailing reports whether any check fails.
func (r Report) IsFailing() bool {
	return slices.ContainsFunc(r.Checks, func(c Check) bool { return c.State == Failing })
}

// Recipients are the addresses that get alerts.
type Recipients struct {
	Addresses []string `json:"addresses"`
	SendsMail bool     `json:"sends_mail"` // the operator has set origin.mail
	// LastEmails has the newest email to each address that has had one.
	LastEmails []Email `json:"last_emails"`
}

// Email is what became of an alert or a test.
type Email struct {
	Address string    `json:"address"`
	State   string    `json:"state"`            // waiting, sent or refused
	Detail  string    `json:"detail,omitempty"` // why it waits, or was refused
	At      time.Time `json:"at"`
}

// The states of an Email.
const (
	Waiting = "waiting"
	Sent    = "sent"
	Refused = "refused"
)

// EventData is the data of the events check.*.
type EventData struct {
	Check  Name   `json:"check"`
	Reason string `json:"reason"` // the check's Summary
}
