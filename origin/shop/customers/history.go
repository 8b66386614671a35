package customers

import (
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/cards/earnings"
	"github.com/streamgate/streamgate/origin/shop/emaillogin"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const (
	// maxEntries limits a history. The newest are kept.
	maxEntries = 200
	// maxWallets limits the wallets whose events and devices are read. A collector may have thousands.
	maxWallets = 20
)

// EntryKind says what has happened. docs/customers.md explains each.
type EntryKind string

// The kinds of entries.
const (
	Paid          EntryKind = "paid"
	Refunded      EntryKind = "refunded"
	Disputed      EntryKind = "disputed"
	PaymentFailed EntryKind = "payment_failed"
	Cancelled     EntryKind = "cancelled"
	Withdrawn     EntryKind = "withdrawn"

	LinkCreated   EntryKind = "link_created"
	Received      EntryKind = "received"
	Relinked      EntryKind = "link_replaced"
	PassRecovered EntryKind = "recovered"
	Moved         EntryKind = "moved"
	PassExpired   EntryKind = "expired"
	TakenBack     EntryKind = "taken_back"

	SignedIn EntryKind = "signed_in"
	Refused  EntryKind = "refused"
	CutOff   EntryKind = "cut_off"
	Restored EntryKind = "restored"
)

// Entry is a line of a customer's history.
type Entry struct {
	Time     time.Time   `json:"time"`
	Kind     EntryKind   `json:"kind"`
	PassName string      `json:"pass_name,omitempty"`
	Amount   cards.Money `json:"amount,omitzero"` // negative if it went back

	Reason Cause         `json:"reason,omitempty"` // of a refusal or a cut-off
	Video  model.VideoID `json:"video,omitempty"`
	Title  string        `json:"title,omitempty"`

	emaillogin.Agent
	UsedAt time.Time `json:"used_at,omitzero"` // of a device

	isOvertaken bool // the wallet that was kept out has been admitted since
}

// Record is what support needs to know about a customer.
type Record struct {
	Diagnosis Diagnosis `json:"diagnosis"`
	History   []Entry   `json:"history,omitempty"` // the newest first
}

// RecordOf derives a customer's history from their orders, passes, devices and events, and says whether they can watch.
func (d *Directory) RecordOf(ctx context.Context, c *Customer) (Record, error) {
	const op = "origin/shop/customers.RecordOf"
	var all []Entry
	orders := map[*Holding][]cards.Timeline{}
	for _, h := range c.Passes {
		if h.Source == passes.FromCard && d.cfg.Cards != nil {
			orders[h] = d.cfg.Cards.TimelinesOf(h.address, h.Token)
		}
		all = append(all, h.entries(orders[h])...)
	}

	for _, w := range d.walletsToRead(c) {
		devices, err := d.deviceEntries(w)
		if err != nil {
			return Record{}, fault.Wrap(op, err)
		}
		events, err := d.eventEntries(ctx, c, w)
		if err != nil {
			return Record{}, fault.Wrap(op, err)
		}
		all = slices.Concat(all, devices, events)
	}

	// Entries of the same instant were added in the order in which they happened.
	slices.SortStableFunc(all, func(a, b Entry) int { return a.Time.Compare(b.Time) })
	slices.Reverse(all)
	all = slices.CompactFunc(all, isRepetition)
	return Record{Diagnosis: d.diagnose(c, orders, all), History: all[:min(len(all), maxEntries)]}, nil
}

// walletsToRead includes the account of the customer's address, with which they may sign in although it has no pass.
func (d *Directory) walletsToRead(c *Customer) []model.Wallet {
	wallets := slices.Clone(c.Wallets[:min(len(c.Wallets), maxWallets)])
	if d.cfg.Logins == nil {
		return wallets
	}

	account, err := d.cfg.Logins.AccountOf(c.Email)
	if err == nil && !slices.Contains(wallets, account.Wallet) {
		wallets = append(wallets, account.Wallet)
	}
	return wallets
}

// entries returns what the origin has done with a pass, and what was paid for it.
func (h *Holding) entries(orders []cards.Timeline) (all []Entry) {
	add := func(kind EntryKind, at time.Time, amount cards.Money) {
		if !at.IsZero() {
			all = append(all, Entry{Time: at, Kind: kind, PassName: h.Name, Amount: amount})
		}
	}
	note := func(kind EntryKind, at time.Time) { add(kind, at, cards.Money{}) }

	for _, o := range orders {
		for _, e := range o.Entries {
			add(kindOfMoney(e.Kind), e.Time, e.Amount)
		}
		note(PaymentFailed, o.FailedAt)
		note(Cancelled, o.StoppedAt)
		note(Withdrawn, o.WithdrawnAt)
	}

	if h.Source == passes.FromLink {
		note(LinkCreated, h.Since)
	}
	if h.order != nil {
		note(Relinked, h.order.RelinkedAt)
		note(PassRecovered, h.order.RecoveredAt)
	}
	for i, stay := range h.stays {
		hasArrived := len(h.stays) > 1 || (h.State != passes.Arriving && h.State != passes.NotArrived)
		switch {
		case i == 0 && hasArrived:
			note(Received, stay.Since)
		case i > 0 && stay.Arrival != passes.ByRecovery:
			note(Moved, stay.Since)
		}
	}
	if h.State == Expired {
		note(PassExpired, h.EndsAt)
	}
	return all
}

func kindOfMoney(kind earnings.Kind) EntryKind {
	switch kind {
	case earnings.Refund:
		return Refunded
	case earnings.Dispute:
		return Disputed
	}
	return Paid
}

func (d *Directory) deviceEntries(w model.Wallet) (all []Entry, _ error) {
	if d.cfg.Logins == nil {
		return nil, nil
	}

	devices, err := d.cfg.Logins.Devices(w)
	for _, device := range devices {
		all = append(all, Entry{Time: device.CreatedAt, Kind: SignedIn, Agent: device.Agent, UsedAt: device.UsedAt})
	}
	return all, err
}
