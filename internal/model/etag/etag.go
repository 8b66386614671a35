// Package etag stops lost updates in the creators' API.
//
// An ETag lists a hash of each part of a record that people edit, such as a video's title or one of its text tracks.
// A write with If-Match is refused if it would change a part whose hash is not in that list. So it never replaces what
// its sender has not seen, and neither an edit of another part nor the origin's own work refuses it.
//
// Whoever stores a record calls Condition.Check where writes to it are serialized: in its actor, or under its lock.
package etag

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// hashBytes keeps the ETag of a video with 64 text tracks below 1 KiB, which every proxy passes on.
const hashBytes = 6

// Parts has the hashes of a record's parts, by their names.
type Parts map[string]string

// Of hashes the parts of the record with this name. Null equals an empty list or object, as it does once it is stored.
func Of(record string, values map[string]any) Parts {
	parts := Parts{}
	for name, value := range values {
		raw, _ := json.Marshal(value) // records are stored as JSON, so their parts marshal
		if string(raw) == "[]" || string(raw) == "{}" {
			raw = []byte("null")
		}

		sum := sha256.Sum256(fmt.Appendf(nil, "%q %q %s", record, name, raw))
		parts[name] = base64.RawURLEncoding.EncodeToString(sum[:hashBytes])
	}
	return parts
}

// ETag returns the value of the header.
func (p Parts) ETag() string {
	return `"` + strings.Join(slices.Sorted(maps.Values(p)), ".") + `"`
}

// Condition is the value of If-Match. The empty one allows every write.
type Condition string

// Require fails with Changed unless the sender has seen these parts as they are now.
func (c Condition) Require(now Parts, names ...string) error {
	if c == "" || c == "*" {
		return nil
	}

	for _, name := range names {
		// Proxies that compress add "W/" or "-gzip" to an ETag, so only its hashes count.
		if !strings.Contains(string(c), now[name]) {
			return fault.At("internal/model/etag.Require", fault.Changed, name,
				"nothing was saved, because %q has changed since you read it: read it again, and repeat your change", name)
		}
	}
	return nil
}

// Check requires the parts that a write changes or removes.
func (c Condition) Check(before, after Parts) error {
	names := slices.Sorted(maps.Keys(before))
	changed := slices.DeleteFunc(names, func(name string) bool { return before[name] == after[name] })
	return c.Require(before, changed...)
}

type contextKey struct{}

// request is the condition of a request, and the video in its path, if any.
type request struct {
	condition Condition
	video     model.VideoID
}

// WithRequest returns a context that has the condition of a request.
func WithRequest(ctx context.Context, r *http.Request) context.Context {
	condition := Condition(strings.Join(r.Header.Values("If-Match"), ","))
	return context.WithValue(ctx, contextKey{}, request{condition, model.VideoID(r.PathValue("video"))})
}

// From returns the condition of a request. It is only about the record in the request's path.
func From(ctx context.Context) Condition {
	r, _ := ctx.Value(contextKey{}).(request)
	return r.condition
}

// ForVideo is From if the request's path names this video. Other videos that the request changes have no condition.
func ForVideo(ctx context.Context, id model.VideoID) Condition {
	r, _ := ctx.Value(contextKey{}).(request)
	if r.video != id {
		return ""
	}
	return r.condition
}

// Without removes the condition, for the writes that follow once a request can no longer be refused.
func Without(ctx context.Context) context.Context {
	return context.WithValue(ctx, contextKey{}, request{})
}

// Seeing adds parts that a request has written itself to its condition, so that its next write may change them again.
func Seeing(ctx context.Context, now Parts, names ...string) context.Context {
	r, _ := ctx.Value(contextKey{}).(request)
	if r.condition == "" || r.condition == "*" {
		return ctx
	}

	for _, name := range names {
		r.condition += Condition("." + now[name])
	}
	return context.WithValue(ctx, contextKey{}, r)
}
