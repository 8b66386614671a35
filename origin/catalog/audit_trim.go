package catalog

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// trimBatch is how many audit lines are read with one query and deleted in one transaction.
const trimBatch = 1000

// TrimAudit deletes the audit lines that are older than keep, oldest first, and returns how many. It calls proceed
// before each batch, and stops if that returns false. Calls must not overlap.
//
// Lines carry no expiry, so that a new retention applies to existing lines and a hold protects them. Lines that are
// damaged, have a newer format or are dated in the future stay. Before the last line goes, actor writes a line
// audit.expire, so that numbers keep increasing after a restart.
func (c *Catalog) TrimAudit(ctx context.Context, keep time.Duration, actor string, proceed func() bool) (deleted int, err error) {
	const op = "origin/catalog.TrimAudit"
	if keep <= 0 {
		return 0, nil
	}
	var newest uint64
	err = c.lines.Cursor(func(rows *kv.Cursor) (err error) {
		newest, err = lineAtOrBelow(rows, ^uint64(0))
		return err
	})
	for from := c.trimmed + 1; err == nil && from <= newest && proceed(); {
		if err = alive(ctx, op); err != nil {
			break
		}
		var b trimmedBatch
		to := min(from+trimBatch-1, newest)
		if to == newest && from < newest {
			to-- // the newest goes last, because that takes a write, which a full disk rejects
		}
		if b, err = c.trimLines(ctx, from, to, keep, to == newest, actor); err != nil {
			break
		}
		deleted += b.deleted
		if from = to + 1; b.done {
			break
		}
		if b.found == 0 && from < newest {
			from, err = c.lineAtOrAbove(from, newest)
		}
	}
	return deleted, fault.Wrap(op, err)
}

// trimmedBatch is the outcome of trimLines.
type trimmedBatch struct {
	found, deleted int
	done           bool // it reached a line that is still within the retention period
}

// trimLines deletes the expired lines in a range of numbers. It reads them by key, because a scan of the embedded
// database would step over all lines deleted before.
func (c *Catalog) trimLines(ctx context.Context, from, to uint64, keep time.Duration, last bool, actor string) (b trimmedBatch, err error) {
	c.editing.Lock()
	defer c.editing.Unlock()
	refs := make([]kv.Ref, to-from+1)
	for i := range refs {
		refs[i] = kv.Ref{Bucket: c.lines, Key: lineKey(from + uint64(i))}
	}
	now := c.cfg.Now()
	var expired []uint64
	err = c.db.Read(refs, func(i int, raw []byte, err error) error {
		b.found++
		var l struct {
			Time time.Time `json:"time"`
		}
		switch {
		case err != nil || json.Unmarshal(raw, &l) != nil || l.Time.After(now):
		case now.Sub(l.Time) > keep:
			expired = append(expired, from+uint64(i))
		default:
			b.done = true
		}
		return nil
	})
	if err != nil || len(expired) == 0 {
		return b, err
	}
	if last {
		if err := c.Append(ctx, Line{Actor: actor, Action: "audit.expire", Outcome: "done"}); err != nil {
			return b, err
		}
	}
	err = c.db.Update(func(t *kv.Txn) error {
		for _, n := range expired {
			if err := t.Delete(c.lines, lineKey(n)); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return b, err
	}
	b.deleted = len(expired)
	if c.trimmed = from - 1; b.deleted == b.found {
		c.trimmed = slices.Max(expired)
	}
	return b, nil
}

// lineAtOrBelow returns the highest number of a line that is not above n, 0 if there is none.
func lineAtOrBelow(rows *kv.Cursor, n uint64) (uint64, error) {
	key, _, err := rows.Seek(nil, lineKey(n))
	if key == nil {
		return 0, err
	}
	return ^binary.BigEndian.Uint64(key), nil
}

// lineAtOrAbove returns the lowest number of a line that is not below from. It bisects, because rows can only be read
// from new to old.
func (c *Catalog) lineAtOrAbove(from, newest uint64) (uint64, error) {
	low, high := from, newest
	err := c.lines.Cursor(func(rows *kv.Cursor) error {
		for low < high {
			middle := low + (high-low)/2
			n, err := lineAtOrBelow(rows, middle)
			if err != nil {
				return err
			}
			if n >= from {
				high = n
			} else {
				low = middle + 1
			}
		}
		return nil
	})
	return low, err
}
