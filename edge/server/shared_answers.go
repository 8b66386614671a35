package server

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/internal/storage/memo"
)

// maxSharedBytes limits each cache of answers. The longest gate has 64 KiB, and the longest series some 200 KB.
const maxSharedBytes = 8 << 20

// sharedAnswers has the JSON that is the same for all viewers, redacted and compressed once. It is keyed by content,
// so no change of the catalog has to clear it.
type sharedAnswers struct {
	files         *memo.Cache[*reply.File]
	announcements *memo.Cache[*reply.Prefix]
}

func newSharedAnswers() sharedAnswers {
	return sharedAnswers{memo.New[*reply.File](maxSharedBytes), memo.New[*reply.Prefix](maxSharedBytes)}
}

// noRule stands for the rule in facts until they are encoded for all viewers. Within a JSON string, its quotes
// would be escaped.
const noRule = `"rule":null`

// send sends JSON that caches may keep, but must revalidate. A rule, which may be nil, is redacted and takes the place
// of noRule.
func (a sharedAnswers) send(w http.ResponseWriter, r *http.Request, v any, rule json.RawMessage) error {
	f, err := share(a.files, v, rule, func(b []byte) *reply.File {
		return reply.NewFile("application/json", reply.Hash(b), b)
	})
	if err != nil {
		return err
	}
	f.Send(w, r, "public, no-cache")
	return nil
}

// sendWithTime is like send, but adds the member "now", so caches must not keep it.
func (a sharedAnswers) sendWithTime(w http.ResponseWriter, r *http.Request, v any, rule json.RawMessage) error {
	p, err := share(a.announcements, v, rule, func(b []byte) *reply.Prefix {
		return reply.NewPrefix("application/json", bytes.TrimSuffix(b, []byte("}")))
	})
	if err != nil {
		return err
	}
	p.Send(w, r, fmt.Appendf(nil, ",\"now\":%q}\n", time.Now().UTC().Format(time.RFC3339Nano)))
	return nil
}

// share returns what compress makes of the JSON of v with its rule.
func share[T any](cache *memo.Cache[*T], v any, rule json.RawMessage, compress func([]byte) *T) (*T, error) {
	const op = "edge/server.share"
	b, err := json.Marshal(v)
	if err != nil {
		return nil, fault.As(op, fault.Internal, err)
	}
	return cache.Get(append(b, rule...), func() (*T, error) {
		if len(rule) == 0 {
			return compress(b), nil
		}
		redacted, err := gate.Redact(rule)
		if err != nil {
			return nil, fault.As(op, fault.Internal, err)
		}
		member, err := json.Marshal(map[string]json.RawMessage{"rule": redacted})
		if err != nil {
			return nil, fault.As(op, fault.Internal, err)
		}
		return compress(bytes.Replace(b, []byte(noRule), member[1:len(member)-1], 1)), nil
	})
}
