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

// Collection is a contract with passes.
type Collection struct {
	Contract    model.Address `json:"contract"`
	Chain       model.ChainID `json:"chain"`
	Name        string        `json:"name"`
	Symbol      string        `json:"symbol"`
	Supply      uint64        `json:"supply,omitempty"` // 0 for no limit
	State       State         `json:"state"`
	Detail      string        `json:"detail,omitempty"` // why it waits or failed
	Transaction string        `json:"transaction,omitempty"`
	CreatedAt   time.Time     `json:"created_at"`
	CreatedBy   string        `json:"created_by"`
	Given       Given         `json:"given"`
	Salt        model.Hash    `json:"salt"`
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
	Number      int          `json:"token_id"`
	State       State        `json:"state"`
	Detail      string       `json:"detail,omitempty"` // why it waits or failed
	Transaction string       `json:"transaction,omitempty"`
}

// Store keeps collections and gifts; a *kv.Bucket is one.
type Store interface {
	Put(key, value []byte) error
	PutAll(keys, values [][]byte) error // all or none
	Scan(prefix, from []byte, fn func(key, value []byte) (bool, error)) error
}

// A collection's key is its address. Those of its gifts follow: the address and the number.

func saveCollection(s Store, c Collection) error {
	c.Given = Given{} // counted from the gifts
	raw, err := json.Marshal(c)
	if err != nil {
		return err
	}
	return s.Put(c.Contract[:], raw)
}

func saveGifts(s Store, contract model.Address, gifts ...*Gift) error {
	keys, values := make([][]byte, len(gifts)), make([][]byte, len(gifts))
	for i, g := range gifts {
		raw, err := json.Marshal(g)
		if err != nil {
			return err
		}
		keys[i], values[i] = binary.BigEndian.AppendUint32(contract[:len(contract):len(contract)], uint32(g.Number)), raw
	}
	return s.PutAll(keys, values)
}

// load reads everything. Gifts come in the order of their numbers, after their collection.
func load(s Store) (map[model.Address]*collection, error) {
	const op = "origin/access/passes.load"
	out := map[model.Address]*collection{}
	err := s.Scan(nil, nil, func(key, value []byte) (bool, error) {
		at := model.Address{}
		if copy(at[:], key) < len(at) {
			return false, fault.New(op, fault.Corrupt, "key of %d bytes", len(key))
		}
		if len(key) == len(at) {
			c := &collection{}
			out[at] = c
			return true, fault.As(op, fault.Corrupt, json.Unmarshal(value, &c.Collection))
		}
		c, g := out[at], &Gift{}
		if err := json.Unmarshal(value, g); err != nil || c == nil || g.Number != len(c.gifts)+1 {
			return false, fault.New(op, fault.Corrupt, "gift %d of %s: %v", g.Number, at, err)
		}
		c.gifts = append(c.gifts, g)
		return true, nil
	})
	return out, err
}
