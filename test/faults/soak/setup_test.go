package soak

import (
	"context"
	"fmt"
	"strconv"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// setupBound limits the setup on a busy machine.
const setupBound = 5 * time.Minute

// minter issues the passes.
type minter struct {
	op       *operator.Operator
	contract model.Address
}

func newSoak(t *testing.T, demo *harness.Cluster) *soak {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), setupBound)
	defer cancel()
	s := &soak{demo: demo}
	key, err := operator.KeyFromHex(demo.Wallet(t, "alice").Key)
	if err != nil {
		t.Fatal(err)
	}
	op, err := operator.New(t.Context(), demo.RPC, key)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(op.Close)
	s.minter.op = op
	if s.minter.contract, err = op.DeployAccessPass(ctx, "Soak", "SOAK"); err != nil {
		t.Fatal(err)
	}
	for i := range wallets {
		w, err := viewer.NewWallet(fmt.Sprintf("holder %d", i+1))
		if err != nil {
			t.Fatal(err)
		}
		h := &holder{id: strconv.Itoa(i + 1), holds: true, wallet: w}
		if err := s.give(ctx, h, true); err != nil {
			t.Fatal(err)
		}
		s.holders = append(s.holders, h)
	}
	gate := map[string]any{"erc721": map[string]any{"chain": demo.ChainID, "contract": evm.Checksum(s.minter.contract)}, "max_staleness": "30s"}
	if err := demo.Creator(t).Call(ctx, "PUT", "/v1/videos/"+demo.Video+"/gate", gate, nil); err != nil {
		t.Fatal(err)
	}
	return s
}

// give mints or revokes a holder's pass.
func (s *soak) give(ctx context.Context, h *holder, holds bool) error {
	if !holds {
		_, err := s.minter.op.Revoke(ctx, s.minter.contract, h.id)
		return err
	}
	to, err := evm.ParseAddress(h.wallet.Address)
	if err != nil {
		return err
	}
	return s.minter.op.Mint(ctx, s.minter.contract, to, h.id)
}
