package devchain

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/ethereum/go-ethereum/core"
	"github.com/ethereum/go-ethereum/core/rawdb"
	"github.com/ethereum/go-ethereum/eth/ethconfig"

	"github.com/streamgate/streamgate/internal/conf"
)

// finalizeEvery is how often the simulated beacon finalizes a block. Geth cannot recover from a crash
// with a state that is older than the finalized block.
const finalizeEvery = 32

// cacheMiB is the size of each of geth's caches for a chain on disk.
const cacheMiB = 16

// useDisk configures geth for Config.Dir. The first start stores its genesis block there, and later ones use that.
func (c *Chain) useDisk(ec *ethconfig.Config) error {
	// With the hash scheme and no snapshot, save decides which states are on disk.
	ec.StateScheme, ec.SnapshotCache = rawdb.HashScheme, 0
	ec.DatabaseCache, ec.TrieCleanCache, ec.TrieDirtyCache = cacheMiB, cacheMiB, cacheMiB
	file := filepath.Join(c.cfg.Dir, "genesis.json")
	b, err := os.ReadFile(file)
	if errors.Is(err, os.ErrNotExist) {
		if b, err = json.Marshal(ec.Genesis); err != nil {
			return err
		}
		return conf.WriteSecret(file, b)
	}
	if err != nil {
		return err
	}
	ec.Genesis = new(core.Genesis)
	if err := json.Unmarshal(b, ec.Genesis); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	if cfg := ec.Genesis.Config; cfg == nil || cfg.ChainID == nil || cfg.ChainID.Uint64() != uint64(c.cfg.ChainID) {
		return fmt.Errorf("%s holds a chain whose id is not %d", c.cfg.Dir, c.cfg.ChainID)
	}
	hasAmsterdam := ec.Genesis.Config.AmsterdamTime != nil
	if hasAmsterdam && !c.cfg.Amsterdam {
		return fmt.Errorf("%s holds a chain with the Amsterdam fork", c.cfg.Dir)
	}
	if !hasAmsterdam && c.cfg.Amsterdam {
		return fmt.Errorf("%s holds a chain without the Amsterdam fork", c.cfg.Dir)
	}
	return nil
}

// save writes the head block to disk, if the chain has a folder. It leaves out the state of most empty
// blocks, which is ten times their size: restoreHead computes it again.
func (c *Chain) save() error {
	if c.cfg.Dir == "" {
		return nil
	}
	chain := c.eth.BlockChain()
	if head := chain.CurrentBlock(); head.GasUsed > 0 || head.Number.Uint64()%finalizeEvery == 0 {
		if err := chain.TrieDB().Commit(head.Root, false); err != nil {
			return err
		}
	}
	return c.eth.ChainDb().SyncKeyValue()
}

// restoreHead makes the newest stored block the head. After a crash, geth starts at the newest stored state instead.
func (c *Chain) restoreHead() error {
	chain := c.eth.BlockChain()
	newest := chain.GetBlockByHash(chain.CurrentHeader().Hash())
	if newest == nil {
		return errors.New("the newest block is missing from the database")
	}
	_, err := chain.SetCanonical(newest)
	return err
}
