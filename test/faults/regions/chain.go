package main

import (
	"context"
	"fmt"
	"path/filepath"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// passes are the wallets of the viewers of the gated video. Each holds a pass.
type passes struct {
	contract string
	wallets  []viewer.Wallet // the first is the creator's
}

// startChain starts a dev chain on the origin's machine, deploys the contract and mints a pass for each viewer.
func (w *world) startChain(ctx context.Context, viewers int) (*passes, error) {
	p := &passes{}
	var fund []string
	for range viewers + 1 {
		wallet, err := viewer.NewWallet("")
		if err != nil {
			return nil, err
		}
		p.wallets, fund = append(p.wallets, wallet), append(fund, wallet.Address)
	}
	program := w.program(w.origin)
	chain, err := harness.StartChain(ctx, program.Path, program.Host, w.o.logs, fund...)
	if err != nil {
		return nil, err
	}
	w.chain = chain
	keyFile := filepath.Join(w.dir, "creator.key")
	if err := writeFile(keyFile, p.wallets[0].Key); err != nil {
		return nil, err
	}
	sign := []string{"--json", "--key-file", keyFile, "--rpc", chain.Local()}
	var deployed struct{ Contract string }
	if err := program.JSON(ctx, &deployed, append([]string{"contract", "deploy", "access-pass", "--name", "Regions"}, sign...)...); err != nil {
		return nil, err
	}
	p.contract = deployed.Contract
	for i, holder := range p.wallets[1:] {
		if err := program.JSON(ctx, nil, append([]string{"contract", "mint", p.contract, holder.Address, fmt.Sprint(i + 1)}, sign...)...); err != nil {
			return nil, err
		}
	}
	return p, nil
}

// gate admits holders of a pass.
func (p *passes) gate() string {
	return fmt.Sprintf(`{"any":[{"erc721":{"chain":%d,"contract":"%s","min":1}}],"confirmations":{"%d":0}}`, harness.ChainID, p.contract, harness.ChainID)
}
