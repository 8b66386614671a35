package rest

import (
	"encoding/base64"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// DefaultPage is the page size if the request has none.
	DefaultPage = 50
	// MaxPage is the largest, which the catalog allows too.
	MaxPage = 200
	// maxPageToken is the longest page token.
	maxPageToken = 512
)

// PageQuery reads page_size and page_token. It refuses all other parameters but those in allowed.
func PageQuery(r *http.Request, allowed ...string) (size int, token string, err error) {
	const op = "origin/rest.PageQuery"
	q := r.URL.Query()
	for name := range q {
		if name != "page_size" && name != "page_token" && !slices.Contains(allowed, name) {
			return 0, "", fault.At(op, fault.Invalid, name, "unknown parameter")
		}
	}
	size = DefaultPage
	if s := q.Get("page_size"); s != "" {
		size, err = strconv.Atoi(s)
		if err != nil || size < 1 || size > MaxPage {
			return 0, "", fault.At(op, fault.Invalid, "page_size", "want 1 to %d", MaxPage)
		}
	}
	if token = q.Get("page_token"); len(token) > maxPageToken {
		return 0, "", fault.At(op, fault.Invalid, "page_token", "not a page token of this list")
	}
	return size, token, nil
}

// PageOf returns one page of a whole list. The items are sorted by key; the page starts after the key in the token.
func PageOf[T any](items []T, size int, token string, key func(T) string) (page []T, next string, err error) {
	after, err := base64.RawURLEncoding.DecodeString(token)
	if err != nil {
		return nil, "", fault.At("origin/rest.PageOf", fault.Invalid, "page_token", "not a page token of this list")
	}
	items = slices.SortedFunc(slices.Values(items), func(a, b T) int { return strings.Compare(key(a), key(b)) })
	page = []T{} // in JSON an empty list is [], not null
	for _, it := range items {
		if token != "" && key(it) <= string(after) {
			continue
		}
		if len(page) == size {
			return page, base64.RawURLEncoding.EncodeToString([]byte(key(page[size-1]))), nil
		}
		page = append(page, it)
	}
	return page, "", nil
}

// Listed returns a list that JSON writes as [] if it is empty.
func Listed[T any](items []T) []T { return append([]T{}, items...) }

// SendList answers with a page of a list, called name in the JSON.
func SendList[T any](w http.ResponseWriter, name string, items []T, next string) error {
	return SendListWith(w, name, items, next, map[string]any{})
}

// SendListWith is SendList with the other fields in body.
func SendListWith[T any](w http.ResponseWriter, name string, items []T, next string, body map[string]any) error {
	if items == nil {
		items = []T{}
	}
	body[name] = items
	if next != "" {
		body["next_page_token"] = next
	}
	return Send(w, http.StatusOK, body)
}

// ListOf answers with one page of a whole list.
func ListOf[T any](w http.ResponseWriter, r *http.Request, name string, items []T, key func(T) string) error {
	return ListWith(w, r, name, items, key, map[string]any{})
}

// ListWith is ListOf with more fields in the body.
func ListWith[T any](w http.ResponseWriter, r *http.Request, name string, items []T, key func(T) string, fields map[string]any) error {
	size, token, err := PageQuery(r)
	if err != nil {
		return err
	}
	page, next, err := PageOf(items, size, token, key)
	if err != nil {
		return err
	}
	return SendListWith(w, name, page, next, fields)
}

// NumberIn reads a query parameter from 1 to most, or returns def if it is missing. It refuses all parameters
// but this one and those in others.
func NumberIn(r *http.Request, name string, most, def int, others ...string) (int, error) {
	const op = "origin/rest.NumberIn"
	for given := range r.URL.Query() {
		if given != name && !slices.Contains(others, given) {
			return 0, fault.At(op, fault.Invalid, given, "unknown parameter")
		}
	}
	text := r.URL.Query().Get(name)
	if text == "" {
		return def, nil
	}
	n, err := strconv.Atoi(text)
	if err != nil || n < 1 || n > most {
		return 0, fault.At(op, fault.Invalid, name, "%.20q: want 1 to %d", text, most)
	}
	return n, nil
}
