package catalog

import (
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Config of a Catalog.
type Config struct {
	// FeedKeep is the number of feed entries to keep, 0 for 100,000.
	FeedKeep int
	// MaxRecords limits the videos, the series and the creators with common sites, 0 for 1,000,000 of each.
	MaxRecords int
	// IsTestChain reports whether a chain's coins have no value. Nil means that no chain is a test network.
	IsTestChain func(model.ChainID) bool
	// Passkeys returns PublicVideo.Passkeys for a gate. It may be nil.
	Passkeys func(gate json.RawMessage) model.Passkeys
	// ParseGate reads a stored gate. If it is nil, videos inherit no offers from passes.
	ParseGate func(json.RawMessage) (model.Gate, error)
	// Texts seals generated captions. Only a catalog that neither stores nor reads any may lack it.
	Texts Sealer
	// Now is the clock for timestamps, nil for time.Now.
	Now func() time.Time
	// Background lets Open return before the index is loaded. Lists and writes wait for it, and Run must run.
	Background bool
}
