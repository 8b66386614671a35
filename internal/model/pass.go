package model

import "time"

// PassState is what the chain says about one token of an AccessPass.
type PassState struct {
	Owner   Wallet    // zero if the token does not exist
	Expires time.Time // zero for never
}

// PassAt is a token of an AccessPass, and the block at which a decision about it is made.
type PassAt struct {
	Contract Address
	ID       string // decimal
	Block    BlockRef
}

// PassData is the data of the events pass.*.
type PassData struct {
	Chain    ChainID `json:"chain_id"`
	Contract Address `json:"contract"`
	Token    string  `json:"token_id,omitempty"` // empty if the event is about a collection or a sale
	Order    string  `json:"order_id,omitempty"`

	// The rest is for pass.failed.
	Step   string  `json:"step,omitempty"` // deploy, sell, mint, renew, move or take_back
	Sale   Address `json:"sale,omitzero"`
	Reason string  `json:"reason,omitempty"`
}
