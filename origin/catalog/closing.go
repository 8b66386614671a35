package catalog

import (
	"context"
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// closingFeedKeep is how many entries the feed of closings keeps, each with up to
	// model.MaxClosings. An edge that is further behind reads the whole list.
	closingFeedKeep = 10_000
	// maxClosingLife is the longest time that a closing is kept: a login and a session after it.
	maxClosingLife = maxVoucherLife
	// signedOutFor is how long keys are refused for a login that was signed out, because a compromised edge may
	// still have it. It is the maximum of origin.login_ttl.
	signedOutFor = 32 * 24 * time.Hour
	// maxClosingID is the longest id of a closing.
	maxClosingID = 64
)

// KeepClosings stores closings until the sessions and logins would have ended anyway. They are on disk when it returns nil.
// Storing one again is harmless.
func (c *Catalog) KeepClosings(ctx context.Context, closings []model.Closing) error {
	const op = "origin/catalog.KeepClosings"
	if len(closings) == 0 || len(closings) > model.MaxClosings {
		return fault.At(op, fault.Invalid, "/closings", "%d closings, want 1 to %d", len(closings), model.MaxClosings)
	}
	now := c.cfg.Now()
	for _, cl := range closings {
		if cl.ID == "" || len(cl.ID) > maxClosingID || cl.Until.Sub(now) > maxClosingLife {
			return fault.At(op, fault.Invalid, "/closings", "bad closing: id of %d bytes, until %v", len(cl.ID), cl.Until)
		}
	}
	if err := alive(ctx, op); err != nil {
		return err
	}
	return fault.Wrap(op, c.closingWrites.Write(closings))
}

// writeClosings stores the closings of one or more edges as one entry of the feed.
func (c *Catalog) writeClosings(closings []model.Closing) error {
	now := c.cfg.Now()
	c.closingMu.Lock()
	defer c.closingMu.Unlock()
	err := c.db.Update(func(t *kv.Txn) error {
		t.SetPriority(kv.Critical) // playback continues on a full disk, so sign-outs must reach the edges
		for _, cl := range closings {
			if cl.IsLogin() {
				if err := t.PutTTL(c.signedOut, []byte(cl.ID), nil, signedOutFor); err != nil {
					return err
				}
			}
			left := cl.Until.Sub(now)
			if left <= 0 {
				continue
			}
			raw, err := json.Marshal(cl)
			if err != nil {
				return err
			}
			if err := t.PutTTL(c.closed, []byte(cl.ID), raw, left); err != nil {
				return err
			}
		}
		return c.closings.append(t, closings)
	})
	if err != nil {
		return err
	}
	c.closings.advance()
	return nil
}

// Closed reports whether a session was closed.
func (c *Catalog) Closed(id model.SessionID) (bool, error) { return c.closed.Has([]byte(id)) }

// SignedOut reports whether a login was signed out within signedOutFor.
func (c *Catalog) SignedOut(id model.LoginID) (bool, error) { return c.signedOut.Has([]byte(id)) }

// Ended returns the ids of those sessions that were closed and those logins that were signed out, in one read.
func (c *Catalog) Ended(sessions []model.SessionID, logins []model.LoginID) (map[model.SessionID]bool, map[model.LoginID]bool, error) {
	refs := make([]kv.Ref, 0, len(sessions)+len(logins))
	for _, id := range sessions {
		refs = append(refs, kv.Ref{Bucket: c.closed, Key: []byte(id)})
	}
	for _, id := range logins {
		refs = append(refs, kv.Ref{Bucket: c.signedOut, Key: []byte(id)})
	}
	closed, signedOut := map[model.SessionID]bool{}, map[model.LoginID]bool{}
	err := c.db.Read(refs, func(i int, _ []byte, _ error) error { // a row of any format counts
		if i < len(sessions) {
			closed[sessions[i]] = true
		} else {
			signedOut[logins[i-len(sessions)]] = true
		}
		return nil
	})
	return closed, signedOut, fault.Wrap("origin/catalog.Ended", err)
}
