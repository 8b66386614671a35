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
	// maxExamined limits the events that one page reads. A combination of filters with few matches then
	// gives a short page with a token to continue.
	maxExamined = 5000
	// listBatch is how many events are read at once when the first batch has not filled the page.
	listBatch = 500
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

// List returns a page of events, which it reads in batches. A malformed page token is Invalid.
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
	// The first batch fills the page if all its events match; one more shows whether there is a next page.
	for batch, examined := size+1, 0; page.Next == "" && newest >= oldest; batch = listBatch {
		if err := ctx.Err(); err != nil {
			return Page{}, fault.Wrap(op, err)
		}
		if examined >= maxExamined {
			page.Next = pageToken(newest)
			break
		}
		numbers, more, err := s.candidates(q.lists(), newest, oldest, batch)
		if err == nil {
			err = s.fill(&page, q, size, numbers)
		}
		if err != nil {
			return Page{}, fault.Wrap(op, err)
		}
		if !more {
			break
		}
		newest, examined = numbers[len(numbers)-1]-1, examined+len(numbers)
	}
	return page, nil
}

// Newest returns up to n events of a wallet with any of some types, newest first.
func (s *Stream) Newest(ctx context.Context, w model.Wallet, n int, types ...model.EventType) ([]model.Event, error) {
	page, err := s.List(ctx, Query{Filter: Filter{Wallet: w, Types: types}, PageSize: n})
	return page.Events, err
}

func pageToken(newest uint64) string { return base64.RawURLEncoding.EncodeToString(numberKey(newest)) }

// candidates returns up to limit events from newest down to oldest, and whether more may follow. They come from the
// sparsest of the lists, so they include every event in their range that is in all lists.
func (s *Stream) candidates(lists [][]list, newest, oldest uint64, limit int) (numbers []uint64, more bool, err error) {
	err = s.index.Cursor(func(c *kv.Cursor) error {
		for _, union := range lists {
			found, err := newestOf(c, union, newest, oldest, limit)
			if err != nil || len(found) < limit {
				numbers, more = found, false
				return err
			}
			if !more || found[limit-1] < numbers[limit-1] {
				numbers, more = found, true
			}
			newest = found[0] // no newer event is in all lists
		}
		return nil
	})
	return numbers, more, err
}

// newestOf returns up to limit events of any of the lists, from newest down to oldest.
func newestOf(c *kv.Cursor, union []list, newest, oldest uint64, limit int) (numbers []uint64, err error) {
	for _, l := range union {
		key, _, err := c.Seek(l[:], l.at(newest))
		for read := 1; key != nil; read++ {
			n := ^binary.BigEndian.Uint64(key[8:])
			if n < oldest {
				break
			}
			if numbers = append(numbers, n); read == limit {
				break
			}
			key, _, err = c.Next(l[:])
		}
		if err != nil {
			return nil, err
		}
	}
	slices.Sort(numbers)
	slices.Reverse(numbers)
	numbers = slices.Compact(numbers) // a filter may name a type twice
	return numbers[:min(len(numbers), limit)], nil
}

// fill reads events in one query, and adds those that match to the page. The first that does not fit begins the next page.
func (s *Stream) fill(page *Page, q Query, size int, numbers []uint64) error {
	raws, err := s.read(numbers)
	if err != nil {
		return err
	}
	for _, n := range numbers {
		raw, ok := raws[n]
		if !ok { // deleted since the index was read
			continue
		}
		e, err := s.decode(n, raw)
		switch {
		case err != nil:
			return err
		case !q.Matches(e) || e.Time.Before(q.Since):
		case len(page.Events) == size:
			page.Next = pageToken(n)
			return nil
		default:
			e.Data = s.restore(e.Data)
			page.Events = append(page.Events, e)
		}
	}
	return nil
}

// read returns the stored form of those events that exist, by number. It makes one query.
func (s *Stream) read(numbers []uint64) (map[uint64][]byte, error) {
	if len(numbers) == 0 {
		return nil, nil
	}
	refs, raws := make([]kv.Ref, len(numbers)), map[uint64][]byte{}
	for i, n := range numbers {
		refs[i] = kv.Ref{Bucket: s.events, Key: numberKey(n)}
	}
	err := s.cfg.DB.Read(refs, func(i int, raw []byte, err error) error {
		raws[numbers[i]] = slices.Clone(raw)
		return err
	})
	return raws, err
}

func (s *Stream) decode(number uint64, raw []byte) (e model.Event, err error) {
	if err := json.Unmarshal(raw, &e); err != nil {
		return e, fault.As("origin/events/event.decode", fault.Corrupt, err)
	}
	e.ID, e.Key = s.id(number), ""
	return e, nil
}
