package catalog

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// maxLineBytes is the largest audit line as stored.
	maxLineBytes = 8 << 10
	// maxScan is the limit of lines read for one page. A filter with few matches then gives a short page with a
	// token to continue.
	maxScan = 5000
)

// Line is one line of the audit log: who did what to which video, and with what right. It never contains tickets, keys or
// signatures.
type Line struct {
	Number  uint64          `json:"number"`         // set by Append, increasing
	Time    time.Time       `json:"time"`           // set by Append
	Actor   string          `json:"actor"`          // who: admin, member:<id>, key:<id>, link:<id>, or node/<name>
	Name    string          `json:"name,omitempty"` // of a member, a key or a link
	Action  string          `json:"action"`         // what: video.create, gate.set, key.release …
	Video   model.VideoID   `json:"video,omitempty"`
	Session model.SessionID `json:"session,omitempty"`
	Wallet  string          `json:"wallet,omitempty"`
	Outcome string          `json:"outcome"` // done, or the kind of the refusal
	Request string          `json:"request_id,omitempty"`
	Detail  json.RawMessage `json:"detail,omitempty"`
}

// WithoutViewer returns the line without what identifies a viewer: the wallet, the session, and the account and
// link at a customer's site.
func (l Line) WithoutViewer() Line {
	l.Wallet, l.Session = "", ""
	var detail map[string]json.RawMessage
	if json.Unmarshal(l.Detail, &detail) != nil {
		return l
	}
	n := len(detail)
	if _, linked := detail["external_id"]; linked && strings.HasPrefix(l.Action, "viewer") {
		for _, name := range []string{"external_id", "link", "session"} {
			delete(detail, name)
		}
	}
	if strings.HasPrefix(string(detail["kind"]), `"viewer_`) { // one grant was ended
		delete(detail, "grant")
	}
	delete(detail, "viewer_session")
	if delete(detail, "wallet"); len(detail) < n {
		l.Detail, _ = json.Marshal(detail) // it was decoded from JSON
	}
	return l
}

// LineQuery requests a page of audit lines, newest first. Empty filters match all lines.
type LineQuery struct {
	PageSize  int
	PageToken string
	Video     model.VideoID
	Action    string
	Wallet    model.Wallet // lines that name it anywhere
}

// LinePage is a page of audit lines. Next is empty on the last page.
type LinePage struct {
	Lines []Line
	Next  string
}

func lineKey(number uint64) []byte { return binary.BigEndian.AppendUint64(nil, ^number) }

// resumeAudit finds the number of the last line.
func (c *Catalog) resumeAudit() error {
	return c.lines.Scan(nil, nil, func(key, _ []byte) (bool, error) {
		c.lineNo.Store(^binary.BigEndian.Uint64(key))
		return false, nil
	})
}

// Append writes all lines durably, or none. Concurrent calls share an fsync.
func (c *Catalog) Append(ctx context.Context, lines ...Line) error {
	priority := kv.Normal
	if slices.ContainsFunc(lines, func(l Line) bool { return l.Outcome == "done" }) {
		priority = kv.High // a deletion works on a full disk, and must be on record
	}
	return c.AppendWith(ctx, priority, lines...)
}

// AppendWith is Append for lines that may use the disk's reserve.
func (c *Catalog) AppendWith(ctx context.Context, p kv.Priority, lines ...Line) error {
	const op = "origin/catalog.Append"
	if err := alive(ctx, op); err != nil {
		return err
	}
	keys, raws := make([][]byte, len(lines)), make([][]byte, len(lines))
	for i, l := range lines {
		l.Number = c.lineNo.Add(1)
		l.Time = c.cfg.Now().UTC().Round(0)
		raw, err := json.Marshal(l)
		if err != nil {
			return fault.As(op, fault.Invalid, err)
		}
		if len(raw) > maxLineBytes {
			return fault.New(op, fault.TooLarge, "audit line is %d bytes, limit %d", len(raw), maxLineBytes)
		}
		keys[i], raws[i] = lineKey(l.Number), raw
	}
	err := c.db.Update(func(t *kv.Txn) error {
		t.SetPriority(p)
		for i, key := range keys {
			if err := t.Put(c.lines, key, raws[i]); err != nil {
				return err
			}
		}
		return nil
	})
	return fault.Wrap(op, err)
}

// Lines returns a page of the audit log.
func (c *Catalog) Lines(ctx context.Context, q LineQuery) (LinePage, error) {
	const op = "origin/catalog.Lines"
	size, seen := pageSize(q.PageSize), 0
	var page LinePage
	wallet := digitsOf(q.Wallet)
	from, err := readToken(op, q.PageToken)
	if err != nil {
		return page, err
	}
	err = c.lines.Scan(nil, from, func(key, value []byte) (bool, error) {
		if len(page.Lines) == size || seen == maxScan {
			page.Next = token(key)
			return false, nil
		}
		seen++
		if !q.Wallet.IsZero() && !wallet.in(value) {
			return true, alive(ctx, op)
		}
		var l Line
		if err := json.Unmarshal(value, &l); err != nil {
			return false, fault.As(op, fault.Corrupt, err)
		}
		if (q.Video == "" || l.Video == q.Video) && (q.Action == "" || l.Action == q.Action) {
			page.Lines = append(page.Lines, l)
		}
		return true, alive(ctx, op)
	})
	return page, fault.Wrap(op, err)
}
