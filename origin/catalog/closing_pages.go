package catalog

import (
	"bytes"
	"context"
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// closingsPerRead is how many entries of the feed of closings are read at once.
	closingsPerRead = 16
	// packedPerPage makes a page of about a megabyte.
	packedPerPage = 25_000
)

// Closings returns the closings after a cursor. If the feed no longer has that position, it starts with the full list of
// active closings.
func (c *Catalog) Closings(ctx context.Context, after model.ClosingCursor) (model.ClosingPage, error) {
	const op = "origin/catalog.Closings"
	if err := alive(ctx, op); err != nil {
		return model.ClosingPage{}, err
	}

	isInFeed, err := c.hasPosition(after)
	switch {
	case err != nil:
		return model.ClosingPage{}, fault.Wrap(op, err)
	case !isInFeed:
		return c.beginList()
	}

	after.Generation = c.closings.Generation()
	if after.From != "" {
		return c.listClosings(after)
	}
	page, isTrimmed, err := c.newClosings(after)
	if isTrimmed {
		return c.beginList()
	}
	return page, err
}

// LongList continues a list in long pages. Each also has the news, so that an edge need not wait for the end of the list
// to learn of a sign-out, and the feed is not trimmed meanwhile.
func (c *Catalog) LongList(ctx context.Context, at model.ClosingCursor) (model.ClosingPage, error) {
	const op = "origin/catalog.LongList"
	if err := alive(ctx, op); err != nil {
		return model.ClosingPage{}, err
	}

	isInFeed, err := c.hasPosition(at)
	if err != nil {
		return model.ClosingPage{}, fault.Wrap(op, err)
	}
	page, isTrimmed, err := c.newClosings(at)
	switch {
	case !isInFeed || isTrimmed:
		return c.beginList()
	case err != nil:
		return page, err
	}

	page.Next.Generation = c.closings.Generation()
	page.Next.From, err = c.scanClosings(at.From, packedPerPage, func(cl model.Closing) { page.Packed = page.Packed.Append(cl) })
	return page, err
}

// hasPosition reports whether the feed has the history that a cursor was read from.
func (c *Catalog) hasPosition(at model.ClosingCursor) (bool, error) {
	if at.Last == "" || at.Seq == 0 {
		return at.Generation == c.closings.Generation() && at.Seq <= c.closings.Last(), nil
	}

	entries, err := c.closings.Read(at.Seq-1, 1)
	if err != nil || len(entries) == 0 || entries[0].Seq != at.Seq {
		return false, err
	}
	id, err := json.Marshal(at.Last)
	return bytes.Contains(entries[0].Payload, id), err // a thousand edges ask each second, so it is not parsed
}

// newClosings takes as many entries as fit into a page, so that a distant edge keeps up with a busy cluster.
func (c *Catalog) newClosings(after model.ClosingCursor) (page model.ClosingPage, isTrimmed bool, err error) {
	const op = "origin/catalog.newClosings"
	page.Next = after
	for {
		entries, err := c.closings.Read(page.Next.Seq, closingsPerRead)
		if err != nil || len(entries) == 0 {
			return page, false, fault.Wrap(op, err)
		}
		if entries[0].Seq != page.Next.Seq+1 {
			return page, true, nil
		}

		for _, e := range entries {
			closings, err := closingsIn(e)
			if err != nil {
				return page, false, err
			}
			if len(page.Closings) > 0 && len(page.Closings)+len(closings) > model.MaxClosings {
				return page, false, nil
			}
			page.Closings = append(page.Closings, closings...)
			page.Next.Seq, page.Next.Last = e.Seq, closings[len(closings)-1].ID
		}
	}
}

// closingsIn returns at least one closing.
func closingsIn(e Entry) (closings []model.Closing, err error) {
	if json.Unmarshal(e.Payload, &closings) != nil || len(closings) == 0 {
		return nil, fault.New("origin/catalog.closingsIn", fault.Corrupt, "entry %d of the feed has no closings", e.Seq)
	}
	return closings, nil
}

// LastClosing returns the position of an edge that has read all closings.
func (c *Catalog) LastClosing() model.ClosingCursor {
	return model.ClosingCursor{Generation: c.closings.Generation(), Seq: c.closings.Last()}
}

// beginList returns the first page of the list. Closings added while the list is read follow from the feed.
func (c *Catalog) beginList() (model.ClosingPage, error) {
	at := c.LastClosing()
	if at.Seq == 0 {
		return c.listClosings(at)
	}

	entries, err := c.closings.Read(at.Seq-1, 1)
	if err != nil {
		return model.ClosingPage{}, err
	}
	if len(entries) == 1 && entries[0].Seq == at.Seq {
		closings, err := closingsIn(entries[0])
		if err != nil {
			return model.ClosingPage{}, err
		}
		at.Last = closings[len(closings)-1].ID
	}
	return c.listClosings(at)
}

// listClosings returns a page of all active closings, sorted by id.
func (c *Catalog) listClosings(at model.ClosingCursor) (page model.ClosingPage, err error) {
	page.Next = at
	page.Next.From, err = c.scanClosings(at.From, model.MaxClosings, func(cl model.Closing) { page.Closings = append(page.Closings, cl) })
	return page, err
}

// scanClosings calls add with up to most active closings, and returns the id of the next one, if any.
func (c *Catalog) scanClosings(from string, most int, add func(model.Closing)) (next string, err error) {
	const op = "origin/catalog.scanClosings"
	err = c.closed.Scan(nil, []byte(from), func(key, value []byte) (bool, error) {
		if most == 0 {
			next = string(key)
			return false, nil
		}
		most--

		var cl model.Closing
		if err := json.Unmarshal(value, &cl); err != nil {
			return false, fault.As(op, fault.Corrupt, err)
		}
		add(cl)
		return true, nil
	})
	return next, fault.Wrap(op, err)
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
