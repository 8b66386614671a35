package model

import "time"

// PassState is what the chain says about one token of an AccessPass.
type PassState struct {
	Owner   Wallet    // zero if the token does not exist
	Expires time.Time // zero for never
}

// PassData is the data of the events pass.*.
type PassData struct {
	Chain    ChainID `json:"chain_id"`
	Contract Address `json:"contract"`
	Token    string  `json:"token_id"`
	Order    string  `json:"order_id,omitempty"`
}
