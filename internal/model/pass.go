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

// NewPass is a pass that is to be minted.
type NewPass struct {
	ID string // decimal
	PassState
}

// PassBatch is passes of one contract that are minted together, and the block at which that was decided.
type PassBatch struct {
	Contract Address
	Passes   []NewPass
	Block    BlockRef
}

// PassHistory is what the chain's logs tell about a collection.
type PassHistory struct {
	Since uint64          // the block of its deployment; 0 if that is not known
	Burnt map[string]bool // the ids of the passes that were ever burnt, as far as the provider's logs reach back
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
