package sponsor

import (
	"encoding/json"
	"math/big"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const recordPrefix = "payment/"

// record is the stored payment of a job.
type record struct {
	Chain       model.ChainID `json:"chain"`
	Claim       string        `json:"claim,omitempty"`
	Pass        model.Address `json:"pass,omitzero"` // release 0.5 stores none
	Free        bool          `json:"free,omitempty"`
	Unlimited   bool          `json:"unlimited,omitempty"`
	Parts       []string      `json:"parts,omitempty"` // of a batch
	Day         string        `json:"day"`             // whose budget pays
	Booked      *big.Int      `json:"booked"`          // the highest cost, and the real one once it is mined
	Signed      [][]byte      `json:"signed"`          // the transaction and its replacements; nil deletes the record
	SignedAt    time.Time     `json:"signed_at"`
	MinedAt     time.Time     `json:"mined_at,omitzero"`
	Transaction string        `json:"transaction,omitempty"`
	Block       uint64        `json:"block,omitempty"`
	BlockHash   model.Hash    `json:"block_hash,omitzero"` // release 0.4 stores none
}

// isAt reports whether an outcome has the transaction and the block of a mined record.
func (r *record) isAt(out model.Outcome) bool {
	tookEffect := out.State == model.PaymentMined || out.State == model.PaymentFinal
	sameBlock := out.Block == r.Block && (r.BlockHash.IsZero() || out.BlockHash == r.BlockHash)
	return tookEffect && sameBlock && out.Transaction == r.Transaction
}

func decode(raw []byte) (*record, error) {
	r := &record{Booked: new(big.Int)}
	return r, fault.As("origin/shop/sponsor.decode", fault.Corrupt, json.Unmarshal(raw, r))
}

// load returns the record of a job, nil if it has none.
func (l *Ledger) load(key string) (*record, error) {
	raw, err := l.cfg.Store.Get([]byte(recordPrefix + key))
	if fault.KindOf(err) == fault.NotFound {
		return nil, nil
	}
	if err != nil {
		return nil, fault.As("origin/shop/sponsor.load", fault.Unavailable, err)
	}
	return decode(raw)
}
