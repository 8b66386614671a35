package catalog

import (
	"context"
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// replyKeep is how long an answer is stored for its Idempotency-Key.
	replyKeep = 24 * time.Hour
	// reserveKeep is how long a key stays reserved without an answer. Requests take much less. After a crash the
	// key can be used again after this time.
	reserveKeep = 2 * time.Minute
	// maxKeyLength is the longest Idempotency-Key, together with its creator.
	maxKeyLength = 512
	// maxReplyBytes is the largest answer that is stored.
	maxReplyBytes = 1 << 20
)

// Reply is the stored answer to a request with an Idempotency-Key.
type Reply struct {
	Status int               `json:"status"`
	Header map[string]string `json:"header,omitempty"`
	Body   []byte            `json:"body,omitempty"`
}

// reserved is the stored state of an Idempotency-Key.
type reserved struct {
	Fingerprint [32]byte `json:"fingerprint"`
	Reply       *Reply   `json:"reply,omitempty"` // nil while the request runs
}

// Reserve claims an Idempotency-Key for a request with this fingerprint. A nil reply means that the caller is the first: it
// runs the request and then calls Settle or Release. Otherwise the reply is the stored answer. A key whose request is still
// running is Conflict; a key that was used for another request is Unsupported.
func (c *Catalog) Reserve(ctx context.Context, key string, fingerprint [32]byte) (*Reply, error) {
	const op = "origin/catalog.Reserve"
	if key == "" || len(key) > maxKeyLength {
		return nil, fault.At(op, fault.Invalid, "Idempotency-Key", "the key must have 1 to %d characters", maxKeyLength)
	}
	if err := alive(ctx, op); err != nil {
		return nil, err
	}
	raw, err := json.Marshal(reserved{Fingerprint: fingerprint})
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	var had *reserved
	err = c.db.Update(func(t *kv.Txn) error {
		had = nil
		was, err := t.Get(c.replies, []byte(key))
		if err != nil {
			if fault.KindOf(err) == fault.NotFound {
				return t.PutTTL(c.replies, []byte(key), raw, reserveKeep)
			}
			return err
		}
		had = new(reserved)
		return json.Unmarshal(was, had)
	})
	switch {
	case err != nil:
		return nil, fault.Wrap(op, err)
	case had == nil:
		return nil, nil
	case had.Fingerprint != fingerprint:
		return nil, fault.At(op, fault.Unsupported, "Idempotency-Key", "this key was already used for another request")
	case had.Reply == nil:
		return nil, fault.At(op, fault.Conflict, "Idempotency-Key", "the request with this key is still running")
	}
	return had.Reply, nil
}

// Settle stores the answer of a reserved key for a day.
func (c *Catalog) Settle(_ context.Context, key string, fingerprint [32]byte, r Reply) error {
	const op = "origin/catalog.Settle"
	if len(r.Body) > maxReplyBytes {
		return fault.New(op, fault.TooLarge, "response is %d bytes, limit %d", len(r.Body), maxReplyBytes)
	}
	raw, err := json.Marshal(reserved{Fingerprint: fingerprint, Reply: &r})
	if err != nil {
		return fault.Wrap(op, err)
	}
	return fault.Wrap(op, c.replies.PutTTL([]byte(key), raw, replyKeep))
}

// Release frees a reserved key whose request had no effect.
func (c *Catalog) Release(_ context.Context, key string) error {
	return fault.Wrap("origin/catalog.Release", c.replies.Delete([]byte(key)))
}
