package mail

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
)

const (
	// maxNotices limits the notices that wait, and also the settled ones that are remembered.
	maxNotices = 1_000
	// maxNoticeBytes limits all fields of a notice together.
	maxNoticeBytes = 16 << 10
	// rememberNotices is how long a settled notice keeps its status, and its ID keeps it from being sent again.
	rememberNotices = 7 * 24 * time.Hour
)

// Notice is a message to the site's team, which belongs to no order.
type Notice struct {
	ID      string // makes Notify idempotent, also across restarts; the Message-ID derives from it
	To      string
	Subject string // is put on one line
	Text    string
	// Language is that of the text; empty for English.
	Language locale.Language
}

// noticeContent is what the row of a notice holds until it is settled.
type noticeContent struct {
	Sequence int64  `json:"sequence"` // orders the notices that wait
	To       string `json:"to"`
	Subject  string `json:"subject"`
	Text     string `json:"text"`

	Language locale.Language `json:"language,omitempty"`
}

func noticeKey(id string) entryKey {
	sum := sha256.Sum256([]byte(id))
	return entryKey{kind: teamKind, notice: hex.EncodeToString(sum[:16])}
}

// Notify stores notices, and skips those whose ID it knows. They are sent before all other messages, in the order
// given, and the daily limit neither delays nor counts them. One that the server defers does not hold up the next.
//
// It stores none if one lacks an ID or exceeds 16 KiB (Invalid), or if more than 1,000 would wait (TooMany). Like any
// message, a notice waits out an outage of up to 30 days. The newest 1,000 settled ones are remembered for seven days.
func (o *Outbox) Notify(notices ...Notice) error {
	const op = "origin/shop/mail.Notify"
	o.mu.Lock()
	defer o.mu.Unlock()

	var sequence int64
	for key := range o.notices {
		sequence = max(sequence, o.entries[key].Notice.Sequence)
	}

	var added []entry
	seen := map[entryKey]bool{}
	for _, n := range notices {
		if n.ID == "" || len(n.ID)+len(n.To)+len(n.Subject)+len(n.Text) > maxNoticeBytes {
			return fault.New(op, fault.Invalid, "a notice needs an id, and may have %d bytes", maxNoticeBytes)
		}

		key := noticeKey(n.ID)
		if o.notices[key] || seen[key] {
			continue
		}
		seen[key] = true

		sequence++
		added = append(added, entry{
			Kind:      teamKind,
			Status:    Status{State: Waiting, At: o.now()},
			MessageID: key.notice,
			Notice: noticeContent{Sequence: sequence, To: n.To, Subject: walletlist.Plain(n.Subject), Text: n.Text,
				Language: n.Language},
		})
	}

	if len(added) == 0 {
		return nil
	}
	if waiting := o.waitingByRank[teamRank]; waiting+len(added) > maxNotices {
		return fault.New(op, fault.TooMany, "%d notices are waiting, and the limit is %d", waiting, maxNotices)
	}
	return o.store(added...)
}

// TellTeam is Notify for the addresses that get the site's alerts, or else for its contact address, or else for the sender.
func (o *Outbox) TellTeam(id, subject, text string) error {
	var team []string
	if o.cfg.Team != nil {
		team = o.cfg.Team()
	}
	if contact := o.cfg.Brand().ContactEmail(); len(team) == 0 && contact != "" {
		team = []string{contact}
	}

	if server := o.relay(); len(team) == 0 && server != nil {
		team = []string{server.Sender()}
	}

	var all []Notice
	for _, to := range team {
		all = append(all, Notice{ID: id + " " + to, To: to, Subject: subject, Text: text})
	}
	return o.Notify(all...)
}

// NoticeStatus returns what became of a notice; nil if its ID is unknown.
func (o *Outbox) NoticeStatus(id string) *Status {
	o.mu.Lock()
	defer o.mu.Unlock()

	e, found := o.entries[noticeKey(id)]
	if !found {
		return nil
	}
	return o.explain(e)
}

func (o *Outbox) composeNotice(e entry) relay.Message {
	n := e.Notice
	return relay.Message{ID: e.MessageID, Date: o.now(), FromName: o.cfg.Brand().Name, To: n.To,
		Subject: n.Subject, Text: n.Text, Language: n.Language}
}

// forgetNotices deletes the settled notices that are too old or too many. It needs o.mu.
func (o *Outbox) forgetNotices() {
	var settled []entry
	for key := range o.notices {
		if e := o.entries[key]; e.State != Waiting {
			settled = append(settled, e)
		}
	}
	slices.SortFunc(settled, func(a, b entry) int { return b.At.Compare(a.At) })

	for newer, e := range settled {
		if newer < maxNotices && o.now().Sub(e.At) < rememberNotices {
			continue
		}
		if err := o.rows.Delete(e.rowKey()); err != nil {
			return // the next scan tries again
		}
		delete(o.entries, e.key())
		delete(o.notices, e.key())
	}
}
