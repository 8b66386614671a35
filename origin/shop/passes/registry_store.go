package passes

import (
	"encoding/binary"
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// State is how far a collection or a gift is.
type State string

// The states of a collection and of a gift.
const (
	Waiting State = "waiting"
	Sent    State = "sent" // the chain has the transaction
	Done    State = "done"
	Failed  State = "failed"
)

func (s State) open() bool { return s == Waiting || s == Sent }

// Collection is a contract with passes.
type Collection struct {
	Contract    model.Address `json:"contract"`
	Chain       model.ChainID `json:"chain"`
	Name        string        `json:"name"`
	Symbol      string        `json:"symbol"`
	Supply      uint64        `json:"supply,omitempty"`        // 0 for no limit
	Lasts       int64         `json:"lasts_seconds,omitempty"` // how long its passes are valid; 0 for ever
	Left        int           `json:"-"`                       // passes that can still be given or put on sale
	State       State         `json:"state"`
	Detail      string        `json:"detail,omitempty"` // why it waits or failed
	Transaction string        `json:"transaction,omitempty"`
	CreatedAt   time.Time     `json:"created_at"`
	CreatedBy   string        `json:"created_by"`
	Given       Given         `json:"given"`
	Salt        model.Hash    `json:"salt"`

	// Warning says what to do if it nears the limit on passes or on records, and is empty otherwise.
	Warning string `json:"-"`

	HasSales       bool `json:"-"`
	RecoveryByMail bool `json:"-"` // it has a record of its own
	EmailLogin     bool `json:"-"` // likewise: new passes can go to email accounts
	// Profile is nil for a collection of a release up to 0.4. It has a record of its own.
	Profile *ProfileStatus `json:"-"`

	request model.Hash // of the idempotency key; zero without one
	// termsUnknown is set if it was adopted without a record of Lasts and Supply.
	termsUnknown bool
}

// Given counts the passes of a collection.
type Given struct {
	Waiting int `json:"waiting"`
	Done    int `json:"done"`
	Failed  int `json:"failed"`
}

// Gift is a pass for a wallet.
type Gift struct {
	Wallet      model.Wallet `json:"wallet"`
	Number      int64        `json:"token_id"`
	State       State        `json:"state"`
	Detail      string       `json:"detail,omitempty"` // why it waits or failed
	Transaction string       `json:"transaction,omitempty"`
}

// storedCollection and storedGift add the fields that the API does not show.
type storedCollection struct {
	Collection
	Request      model.Hash `json:"request,omitzero"`
	TermsUnknown bool       `json:"terms_unknown,omitempty"`
}

type storedGift struct {
	Gift
	Taken   bool      `json:"taken,omitempty"`
	AskedAt time.Time `json:"asked_at,omitzero"`
}

// Store keeps collections and gifts; a *kv.Bucket is one.
type Store interface {
	Put(key, value []byte) error
	PutAll(keys, values [][]byte) error                     // all or none
	ScanAll(fn func(key, value []byte) (bool, error)) error // may take longer than a transaction
}

// A collection's key is its address. Those of its gifts follow: the address and the number.

func saveCollection(s Store, c Collection) error {
	c.Given, c.Lasts = Given{}, 0 // they follow from the records
	raw, err := json.Marshal(storedCollection{c, c.request, c.termsUnknown})
	if err != nil {
		return err
	}
	return s.Put(c.Contract[:], raw)
}

func saveGifts(s Store, contract model.Address, gifts ...*pass) error {
	keys, values := make([][]byte, len(gifts)), make([][]byte, len(gifts))
	for i, g := range gifts {
		raw, err := json.Marshal(storedGift{g.Gift, g.taken, g.AskedAt})
		if err != nil {
			return err
		}
		keys[i], values[i] = binary.BigEndian.AppendUint32(contract[:len(contract):len(contract)], uint32(g.Number)), raw
	}
	return s.PutAll(keys, values)
}

// load reads everything. Gifts come in the order of their numbers, after their collection.
func load(cfg Config) (map[model.Address]*collection, error) {
	const op = "origin/shop/passes.load"
	out := map[model.Address]*collection{}
	err := cfg.Store.ScanAll(func(key, value []byte) (bool, error) {
		at := model.Address{}
		if copy(at[:], key) < len(at) {
			return false, fault.New(op, fault.Corrupt, "key of %d bytes", len(key))
		}
		if len(key) == len(at) {
			var c storedCollection
			err := json.Unmarshal(value, &c)
			c.request = c.Request
			c.termsUnknown = c.TermsUnknown
			out[at] = cfg.newCollection(c.Collection)
			return true, fault.As(op, fault.Corrupt, err)
		}
		c, g := out[at], &storedGift{}
		if err := json.Unmarshal(value, g); err != nil || c == nil || g.Number != c.numbered+1 {
			return false, fault.New(op, fault.Corrupt, "gift %d of %s: %v", g.Number, at, err)
		}
		c.numbered++
		c.passes[g.Number] = &pass{Gift: g.Gift, AskedAt: g.AskedAt, taken: g.Taken}
		return true, nil
	})
	return out, err
}
