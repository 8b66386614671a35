package mail

import (
	"context"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// This file has what buyers can ask for, without signing in.

const (
	// A mailbox gets so many messages a day that somebody else may have asked for, and one at a time.
	perMailbox = 5
	mailboxGap = time.Minute
	// perNetwork is how often one network address may ask in an askWindow, whatever it asks for.
	perNetwork = 30
	askWindow  = time.Hour
	// maxRequests bounds the requests that are not looked at yet.
	maxRequests = 1_000
	// noticeDelay is how long a notice waits for its recovery to be stored. It only matters if the origin dies between.
	noticeDelay = time.Minute
)

// request asks for the links of an address.
type request struct {
	address  string
	language locale.Language
}

// AskForLinks has the links of an address sent to it, if it has any. Neither the result nor the time that it takes
// depends on the address. Anybody can ask, so the language, which may be empty, is only for this email.
func (o *Outbox) AskForLinks(address, network string, language locale.Language) error {
	if o.askers.Take(network, perNetwork) {
		select {
		case o.requests <- request{address, language}:
			return nil
		default:
		}
	}
	return fault.New("origin/shop/mail.AskForLinks", fault.TooMany, "too many requests: try again in an hour")
}

func (o *Outbox) takeRequests(ctx context.Context) error {
	for {
		select {
		case r := <-o.requests:
			if err := o.queueLinks(r); err != nil {
				o.cfg.Log.Warn("request for links not stored", zap.Error(err))
			}
		case <-ctx.Done():
			return nil
		}
	}
}

func (o *Outbox) queueLinks(r request) error {
	all := o.cfg.Buyers.PurchasesOf(r.address)
	if len(o.usable(all)) == 0 {
		return nil
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	now := o.now()
	e := newEntry(againKind, refOf(all[0].Order), now)
	e.Language = r.language
	was := o.entries[e.key()]
	e.Asked = slices.DeleteFunc(slices.Clone(was.Asked), func(at time.Time) bool { return now.Sub(at) >= 24*time.Hour })
	isTooSoon := len(e.Asked) > 0 && now.Sub(e.Asked[len(e.Asked)-1]) < mailboxGap
	if was.State == Waiting || isTooSoon || len(e.Asked) >= perMailbox {
		return nil
	}
	e.Asked = append(e.Asked, now)
	return o.store(e)
}

// LinksFor returns the orders whose links an address may ask for, the oldest first.
func (o *Outbox) LinksFor(address string) []passes.Purchase {
	return o.usable(o.cfg.Buyers.PurchasesOf(address))
}

// RecoverTo is Recover for an email account whose owner has just shown a code.
func (o *Outbox) RecoverTo(account passes.Recipient) error {
	all := o.LinksFor(account.Email)
	if len(all) == 0 {
		return fault.New("origin/shop/mail.RecoverTo", fault.Conflict, "no pass needs to move to this account")
	}

	_, err := o.Recover(o.cfg.Buyers.RecoveryToken(refOf(all[0].Order)), account)
	return err
}

// Recover moves the passes of a token to a passkey, and tells their buyer. See passes.Buyers.Recover.
func (o *Outbox) Recover(token string, to passes.Recipient) ([]passes.Purchase, error) {
	all, err := o.cfg.Buyers.Recoverable(token)
	if err != nil || len(all) == 0 {
		return o.cfg.Buyers.Recover(token, to) // a repetition, or a refusal
	}
	// The notice is stored first, so that no pass moves without one. It is skipped if none has moved.
	notice := newEntry(recoveredKind, refOf(all[0].Order), o.now())
	notice.NextAt = o.now().Add(noticeDelay)
	o.mu.Lock()
	defer o.mu.Unlock()
	if was := o.entries[notice.key()]; was.State == Waiting {
		notice.At = was.At // it also tells of the earlier recovery
	}
	if err := o.store(notice); err != nil {
		return nil, err
	}
	moved, err := o.cfg.Buyers.Recover(token, to)
	notice.NextAt = time.Time{}
	o.keep(notice)
	return moved, err
}
