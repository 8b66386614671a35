package model

import "time"

// BlockRef identifies a block. Time is the block's timestamp, not this machine's clock.
type BlockRef struct {
	Chain  ChainID   `json:"chain_id"`
	Number uint64    `json:"block_number"`
	Hash   Hash      `json:"block_hash"`
	Time   time.Time `json:"block_time"`
}

// ChainTime is the current time of a chain, also between blocks.
type ChainTime struct {
	Chain ChainID
	Now   time.Time
}

// TokenRef identifies an NFT. ID is decimal text, because it may have up to 78 digits.
type TokenRef struct {
	Chain    ChainID `json:"chain"`
	Contract Address `json:"contract"`
	ID       string  `json:"token_id"`
}

// OwnershipChange is a contract event that may change who can watch. It only triggers new
// decisions, which read the chain, so applying it twice is harmless.
type OwnershipChange struct {
	Block    BlockRef `json:"block"`
	LogIndex uint32   `json:"log_index"`
	Token    TokenRef `json:"token"`
	From     Wallet   `json:"from"` // zero for a mint
	To       Wallet   `json:"to"`   // zero for a burn
	// Undone is true if a reorg has removed the event's block from the chain.
	Undone bool `json:"undone,omitempty"`
}

// Vague reports whether the change names neither a token nor a wallet. It then concerns all
// rights that depend on the contract.
func (c OwnershipChange) Vague() bool {
	return c.Token.ID == "" && c.From.IsZero() && c.To.IsZero()
}

// ChainView is the newest block that a node knows, and how old that knowledge is.
type ChainView struct {
	Head BlockRef
	// Age is the time since the head was last confirmed, by the node's monotonic clock.
	Age time.Duration
	// Seq is the newest journal entry up to Head, and Generation that of the journal; 0 for
	// a node without one. They are not sent to other nodes.
	Seq, Generation uint64
	// Resting is set while the watcher follows the chain slowly, and until it has caught up after that. No decision may
	// use such a head, whatever its age. Overdue is set if the watcher has also missed a poll.
	Resting, Overdue bool
}

// RestsOnSchedule reports whether the head is old only because nobody needs the chain.
func (v ChainView) RestsOnSchedule() bool { return v.Resting && !v.Overdue }

// CallBudget limits the calls to an RPC provider.
type CallBudget struct {
	Host      string  `yaml:"host"`       // as in its URL, with a port if there is one; empty for all other providers
	PerSecond float64 `yaml:"per_second"` // calls, 0 for no limit
	PerDay    uint64  `yaml:"per_day"`    // calls, 0 for no limit
	LogRange  uint64  `yaml:"log_range"`  // blocks in one eth_getLogs, 0 to detect the provider's limit
}
