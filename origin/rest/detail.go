package rest

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"
)

// maxDetailBytes leaves room for the rest of an audit line, which would be lost if it exceeded 8 KiB.
const maxDetailBytes = 6 << 10

type detailKey struct{}

// WithDetail returns a context in which NoteDetail sets *detail.
func WithDetail(ctx context.Context, detail *map[string]string) context.Context {
	return context.WithValue(ctx, detailKey{}, detail)
}

// NoteDetail sets the detail of the request's audit line, if it has one. It shortens the longest values until they fit.
func NoteDetail(r *http.Request, detail map[string]string) {
	into, ok := r.Context().Value(detailKey{}).(*map[string]string)
	if !ok {
		return
	}

	for limit := maxDetailBytes / 2; limit > 0 && !fits(detail); limit /= 2 {
		for name, value := range detail {
			if len(value) > limit {
				detail[name] = strings.ToValidUTF8(value[:limit], "") + "…"
			}
		}
	}
	*into = detail
}

func fits(detail map[string]string) bool {
	raw, _ := json.Marshal(detail) // strings never fail
	return len(raw) <= maxDetailBytes
}
