package event

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"math"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	defaultPage = 50
	// MaxPage is the largest page. Larger requests are reduced to it.
	MaxPage = 200
	// maxSteps limits the index rows that one page reads. A combination of filters with few matches then
	// gives a short page with a token to continue.
	maxSteps = 5000
)

// Filter selects events. Empty fields match all events.
type Filter struct {
	Types  []model.EventType // any of these
	Video  model.VideoID
	Wallet model.Wallet
}

// Matches reports whether the filter selects an event.
func (f Filter) Matches(e model.Event) bool {
	return (len(f.Types) == 0 || slices.Contains(f.Types, e.Type)) && (f.Video == "" || e.Video == f.Video) && (f.Wallet.IsZero() || e.Wallet == f.Wallet)
}

// Query requests a page of events, newest first.
type Query struct {
	Filter
	Since     time.Time // when the event happened
	After     string    // id of an event: only newer ones
	PageSize  int       // 0 for 50, at most MaxPage
	PageToken string
}

// Page is a page of events. Next is empty on the last page.
type Page struct {
	Events []model.Event
	Next   string
}

// list is a list of the index: the events of a type, a video or a wallet, or all.
type list [8]byte

func listFor(kind byte, value string) list {
	sum := sha256.Sum256(append([]byte{kind}, value...))
	return list(sum[:8])
}

var allEvents = listFor('a', "")

// listsOf returns the lists that contain an event.
func listsOf(e model.Event) []list {
	out := []list{allEvents, listFor('t', string(e.Type))}
	if e.Video != "" {
		out = append(out, listFor('v', string(e.Video)))
	}
	if !e.Wallet.IsZero() {
		out = append(out, listFor('w', string(e.Wallet[:])))
	}
	return out
}

// at returns the key of an event in the list. Newer events come first.
func (l list) at(number uint64) []byte { return binary.BigEndian.AppendUint64(l[:], ^number) }

// lists returns the lists to intersect, each of them the union of several.
func (f Filter) lists() [][]list {
	var out [][]list
	if len(f.Types) > 0 {
		var types []list
		for _, t := range f.Types {
			types = append(types, listFor('t', string(t)))
		}
		out = append(out, types)
	}
	if f.Video != "" {
		out = append(out, []list{listFor('v', string(f.Video))})
	}
	if !f.Wallet.IsZero() {
		out = append(out, []list{listFor('w', string(f.Wallet[:]))})
	}
	if len(out) == 0 {
		out = [][]list{{allEvents}}
	}
	return out
}

// List returns a page of events. A malformed page token is Invalid.
func (s *Stream) List(ctx context.Context, q Query) (Page, error) {
	const op = "origin/events/event.List"
	newest, oldest := uint64(math.MaxUint64), firstSince(q.Since)
	if q.PageToken != "" {
		raw, err := base64.RawURLEncoding.DecodeString(q.PageToken)
		if err != nil || len(raw) != 8 {
			return Page{}, fault.At(op, fault.Invalid, "page_token", "not a page token of this list")
		}
		newest = binary.BigEndian.Uint64(raw)
	}
	if q.After != "" {
		n, err := NumberOf(q.After)
		if err != nil {
			return Page{}, fault.At(op, fault.Invalid, "since", "%s", fault.Detail(err))
		}
		oldest = max(oldest, n+1)
	}
	size := defaultPage
	if q.PageSize > 0 {
		size = min(q.PageSize, MaxPage)
	}
	var page Page
	err := s.cfg.DB.Snapshot(func(sn *kv.Snapshot) error {
		index, rows, lists := sn.Cursor(s.index), sn.Cursor(s.events), q.lists()
		for steps := 0; ; newest-- {
			n, found, err := intersect(index, lists, newest, &steps)
			if err != nil || !found || n < oldest {
				return err
			}
			newest = n
			if len(page.Events) == size || steps >= maxSteps || ctx.Err() != nil {
				page.Next = base64.RawURLEncoding.EncodeToString(numberKey(n))
				return ctx.Err()
			}
			e, err := s.read(rows, n)
			if err != nil {
				return err
			}
			if q.Matches(e) && !e.Time.Before(q.Since) {
				page.Events = append(page.Events, e)
			}
		}
	})
	for i := range page.Events {
		page.Events[i].Data = s.restore(page.Events[i].Data)
	}
	return page, fault.Wrap(op, err)
}

// intersect returns the newest event, not newer than a number, that is in all lists. After maxSteps it
// returns an event that need not be.
func intersect(c *kv.Cursor, lists [][]list, from uint64, steps *int) (number uint64, found bool, err error) {
	for agreed := 0; agreed < len(lists); {
		for _, union := range lists {
			n, found, err := newestOf(c, union, from)
			*steps++
			if err != nil || !found {
				return 0, false, err
			}
			if n == from {
				agreed++
			} else {
				agreed = 1
			}
			if from = n; agreed >= len(lists) || *steps >= maxSteps {
				return from, true, nil
			}
		}
	}
	return from, true, nil
}

// newestOf returns the newest event of any of the lists that is not newer than from.
func newestOf(c *kv.Cursor, union []list, from uint64) (number uint64, found bool, err error) {
	for _, l := range union {
		key, _, err := c.Seek(l[:], l.at(from))
		if err != nil {
			return 0, false, err
		}
		if key != nil {
			number, found = max(number, ^binary.BigEndian.Uint64(key[8:])), true
		}
	}
	return number, found, nil
}

// read reads an event. Its certificate is still shortened.
func (s *Stream) read(rows *kv.Cursor, number uint64) (model.Event, error) {
	key, raw, err := rows.Seek(numberKey(number), numberKey(number))
	if err != nil || key == nil {
		return model.Event{}, err
	}
	return s.decode(number, raw)
}

func (s *Stream) decode(number uint64, raw []byte) (e model.Event, err error) {
	if err := json.Unmarshal(raw, &e); err != nil {
		return e, fault.As("origin/events/event.decode", fault.Corrupt, err)
	}
	e.ID, e.Key = s.id(number), ""
	return e, nil
}
