package client

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// pageSize is the largest page that an origin returns.
	pageSize = 200
	// maxEntries bounds a list in memory.
	maxEntries = 1_000_000
)

// List has the entries of all pages of a list.
type List[T any] struct {
	Entries []T
	// Next is the token of the page that follows, empty at the end of the list.
	Next string
	// Missing are the nodes that did not answer: their entries are not in the list.
	// Truncated are the nodes that have more entries than they sent.
	Missing, Truncated []string
}

// Complete reports whether the list has all entries of all nodes.
func (l List[T]) Complete() bool { return len(l.Missing) == 0 && len(l.Truncated) == 0 }

// Query selects a list.
type Query struct {
	Path   string
	Name   string     // of the JSON field with the entries
	Params url.Values // sent with each request; may be nil
	Limit  int        // of entries, 0 for all
	// Page, if not nil, reads the other fields of a page, and may set parameters for the next.
	Page func(fields map[string]json.RawMessage, next url.Values) error
}

// All fetches a list, page by page.
func All[T any](ctx context.Context, c *Client, q Query) (List[T], error) {
	const op = "internal/client.All"
	out := List[T]{Entries: []T{}} // [] in JSON, not null
	limit := q.Limit
	if limit <= 0 {
		limit = maxEntries
	}
	params := url.Values{}
	maps.Copy(params, q.Params)
	for {
		params.Set("page_size", strconv.Itoa(min(pageSize, limit-len(out.Entries))))
		var page map[string]json.RawMessage
		if err := c.Call(ctx, http.MethodGet, q.Path+"?"+params.Encode(), nil, &page); err != nil {
			return out, err
		}
		before := out.Next
		if err := out.add(page, q.Name); err != nil {
			return out, fault.New(op, fault.Unavailable, "%s: %w", q.Path, err)
		}
		if q.Page != nil {
			if err := q.Page(page, params); err != nil {
				return out, fault.New(op, fault.Unavailable, "%s: %w", q.Path, err)
			}
		}
		if out.Next == "" || len(out.Entries) >= limit {
			return out, nil
		}
		if out.Next == before {
			return out, fault.New(op, fault.Unavailable, "%s returned the same page twice", q.Path)
		}
		params.Set("page_token", out.Next)
	}
}

// add appends a page.
func (l *List[T]) add(page map[string]json.RawMessage, name string) error {
	var entries []T
	var missing, truncated []string
	l.Next = ""
	for field, into := range map[string]any{name: &entries, "next_page_token": &l.Next, "missing": &missing, "truncated": &truncated} {
		if raw, ok := page[field]; ok {
			if err := json.Unmarshal(raw, into); err != nil {
				return fmt.Errorf("field %s: %w", field, err)
			}
		}
	}
	l.Entries = append(l.Entries, entries...)
	l.Missing, l.Truncated = union(l.Missing, missing), union(l.Truncated, truncated)
	return nil
}

func union(a, b []string) []string {
	a = append(a, b...)
	slices.Sort(a)
	return slices.Compact(a)
}

// Path replaces each %s of an API path by a name. A name stays one segment, whatever
// characters it has.
func Path(format string, names ...string) string {
	for _, n := range names {
		format = strings.Replace(format, "%s", segment(n), 1)
	}
	return format
}

// segment escapes a name. Servers would resolve "." and ".." (RFC 3986, 5.2.4).
func segment(name string) string {
	if name == "." || name == ".." {
		return strings.ReplaceAll(name, ".", "%2E")
	}
	return url.PathEscape(name)
}
