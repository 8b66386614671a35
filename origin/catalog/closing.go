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
	// closingsPerRead is how many entries of that feed are read at once.
	closingsPerRead = 16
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

// Closings returns the closings after a cursor. If the feed no longer has that position, it starts with the full list of
// active closings.
func (c *Catalog) Closings(ctx context.Context, after model.ClosingCursor) (model.ClosingPage, error) {
	const op = "origin/catalog.Closings"
	if err := alive(ctx, op); err != nil {
		return model.ClosingPage{}, err
	}
	if after.Generation != c.closings.Generation() || after.Seq > c.closings.Last() {
		// Closings added while the list is read follow from the feed.
		return c.listClosings(c.LastClosing())
	}
	if after.From != "" {
		return c.listClosings(after)
	}
	// A page takes as many entries as fit, so that a distant edge keeps up with a busy cluster.
	page := model.ClosingPage{Next: after}
	for {
		entries, err := c.closings.Read(page.Next.Seq, closingsPerRead)
		if err != nil || len(entries) == 0 {
			return page, fault.Wrap(op, err)
		}
		if entries[0].Seq != page.Next.Seq+1 { // trimmed
			return c.listClosings(c.LastClosing())
		}
		for _, e := range entries {
			var closings []model.Closing
			if err := json.Unmarshal(e.Payload, &closings); err != nil {
				return model.ClosingPage{}, fault.As(op, fault.Corrupt, err)
			}
			if len(page.Closings) > 0 && len(page.Closings)+len(closings) > model.MaxClosings {
				return page, nil
			}
			page.Closings, page.Next.Seq = append(page.Closings, closings...), e.Seq
		}
	}
}

// LastClosing returns the cursor of an edge that has read all closings.
func (c *Catalog) LastClosing() model.ClosingCursor {
	return model.ClosingCursor{Generation: c.closings.Generation(), Seq: c.closings.Last()}
}

// listClosings returns a page of all active closings, sorted by id.
func (c *Catalog) listClosings(at model.ClosingCursor) (model.ClosingPage, error) {
	const op = "origin/catalog.listClosings"
	page := model.ClosingPage{Next: at}
	page.Next.From = ""
	err := c.closed.Scan(nil, []byte(at.From), func(key, value []byte) (bool, error) {
		if len(page.Closings) == model.MaxClosings {
			page.Next.From = string(key)
			return false, nil
		}
		var cl model.Closing
		if err := json.Unmarshal(value, &cl); err != nil {
			return false, fault.As(op, fault.Corrupt, err)
		}
		page.Closings = append(page.Closings, cl)
		return true, nil
	})
	return page, fault.Wrap(op, err)
}

// AwaitClosings returns when there is something to read after the cursor, the time is up or ctx ends.
func (c *Catalog) AwaitClosings(ctx context.Context, after model.ClosingCursor, within time.Duration) {
	changed := c.closings.Changed()
	if after.Generation != c.closings.Generation() || after.From != "" || after.Seq != c.closings.Last() {
		return
	}
	t := time.NewTimer(within)
	defer t.Stop()
	select {
	case <-changed:
	case <-t.C:
	case <-ctx.Done():
	}
}
