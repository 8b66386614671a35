package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// passes are the wallets of the viewers of the gated video. Each holds a pass.
type passes struct {
	contract string
	wallets  []viewer.Wallet // the first is the creator's
}

// startChain starts a dev chain on a machine, deploys the contract and mints a pass for each viewer.
func (w *world) startChain(ctx context.Context, on host, viewers int) (*passes, error) {
	p := &passes{}
	var fund []string
	for range viewers + 1 {
		wallet, err := viewer.NewWallet("")
		if err != nil {
			return nil, err
		}
		p.wallets, fund = append(p.wallets, wallet), append(fund, wallet.Address)
	}
	program := w.program(on)
	chain, err := harness.StartChain(ctx, program.Path, program.Host, w.o.logs, fund...)
	if err != nil {
		return nil, err
	}
	w.chain = chain
	keyFile := w.creatorKey()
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

// gateFor admits holders of a pass of any of the contracts.
func gateFor(contracts ...string) string {
	var rules []string
	for _, c := range contracts {
		rules = append(rules, fmt.Sprintf(`{"erc721":{"chain":%d,"contract":"%s","min":1}}`, harness.ChainID, c))
	}
	return fmt.Sprintf(`{"any":[%s],"confirmations":{"%d":0}}`, strings.Join(rules, ","), harness.ChainID)
}
