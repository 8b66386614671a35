package model

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strings"
	"sync"
	"time"
)

// Decision is the kind of decision that a receipt records.
type Decision string

// The decisions that have receipts.
const (
	Granted  Decision = "grant"
	Denied   Decision = "denial"
	Revoked  Decision = "revocation"
	Restored Decision = "restoration"
	// Previewed is the grant of an origin for a preview.
	Previewed Decision = "preview"
)

// Receipt is the signed record of a decision. Signature is the node's signature of the canonical
// JSON of all other fields; internal/security/receipt signs and verifies it.
type Receipt struct {
	Decision    Decision  `json:"decision"`
	Rule        string    `json:"rule"`
	Wallet      Wallet    `json:"wallet"`
	Video       VideoID   `json:"video"`
	ChainID     ChainID   `json:"chain_id"`
	BlockNumber uint64    `json:"block_number"`
	BlockHash   Hash      `json:"block_hash"`
	LogIndex    *uint32   `json:"log_index,omitempty"`
	DecidedAt   time.Time `json:"decided_at"`
	Node        NodeName  `json:"node"`
	// Certificate is the node's certificate (base64 DER), so that the receipt can be verified
	// offline with the cluster's CA.
	Certificate string `json:"certificate,omitempty"`
	// Format is 0 for the first format. A receipt of an unknown format must not be interpreted.
	Format int `json:"format,omitempty"`
	// GateDigest, GoodUntil and Login are only set by watchers, which know gates but not
	// videos: the wallet passes the gate with this digest, and the receipt is valid until
	// GoodUntil.
	GateDigest string    `json:"gate_digest,omitempty"`
	GoodUntil  time.Time `json:"good_until,omitzero"`
	// Login is the hash of the sign-in message that a contract account has confirmed; empty
	// for a wallet with a key.
	Login string `json:"login,omitempty"`
	// Preview is only set in the grant of a preview, which an origin signs.
	Preview *PreviewGrant `json:"preview,omitempty"`
	// More has the members that this release does not know, as JSON without braces. Add new
	// fields above it, so that they come before the signature.
	More      string `json:"-"`
	Signature string `json:"signature,omitempty"`
}

// UnmarshalJSON keeps unknown members in More, in their order.
func (r *Receipt) UnmarshalJSON(b []byte) error {
	type fields Receipt // without methods
	r.More = ""
	strict := json.NewDecoder(bytes.NewReader(b))
	strict.DisallowUnknownFields()
	if strict.Decode((*fields)(r)) == nil {
		return nil // the usual case, kept fast because origins decode a receipt for each content key
	}
	if err := json.Unmarshal(b, (*fields)(r)); err != nil {
		return err
	}
	dec := json.NewDecoder(bytes.NewReader(b))
	if start, err := dec.Token(); err != nil || start != json.Delim('{') {
		return err // nil for null
	}
	var more bytes.Buffer
	for dec.More() {
		token, err := dec.Token()
		if err != nil {
			return err
		}
		name, _ := token.(string) // keys are always strings
		var value json.RawMessage
		if err := dec.Decode(&value); err != nil {
			return err
		}
		if receiptMembers()[name] {
			continue
		}
		quoted, err := json.Marshal(name)
		if err != nil {
			return err
		}
		if more.Len() > 0 {
			more.WriteByte(',')
		}
		more.Write(append(quoted, ':'))
		if err := json.Compact(&more, value); err != nil {
			return err
		}
	}
	r.More = more.String()
	return nil
}

// receiptMembers has the JSON names of the receipt's fields.
var receiptMembers = sync.OnceValue(func() map[string]bool {
	names := map[string]bool{}
	for f := range reflect.TypeFor[Receipt]().Fields() {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		names[name] = true
	}
	return names
})

// MarshalJSON writes the members in More before the signature.
func (r Receipt) MarshalJSON() ([]byte, error) {
	type fields Receipt // without methods
	if r.More == "" {
		return json.Marshal(fields(r))
	}
	signature := r.Signature
	r.Signature = ""
	b, err := json.Marshal(fields(r))
	if err != nil {
		return nil, err
	}
	b = append(append(b[:len(b)-1], ','), r.More...)
	if signature != "" {
		quoted, err := json.Marshal(signature)
		if err != nil {
			return nil, err
		}
		b = append(append(b, `,"signature":`...), quoted...)
	}
	return append(b, '}'), nil
}
