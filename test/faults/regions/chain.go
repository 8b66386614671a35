package main

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/ethereum/go-ethereum/accounts"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/test/harness"
)

const (
	chainID = 31337
	// chainURL is the dev chain on the origin's machine, which is also the watcher.
	chainURL = "http://127.0.0.1:8545"
)

// passes are the wallets of the viewers of the gated video. Each holds a pass.
type passes struct {
	contract string
	keys     []operator.Key
}

// startChain starts a dev chain on a host, deploys the contract and mints a pass for each viewer.
func startChain(ctx context.Context, h host, bin, dir string, viewers int) (*passes, error) {
	p := &passes{}
	var fund []string
	for range viewers + 1 { // the first one is the creator's
		k, err := operator.NewKey()
		if err != nil {
			return nil, err
		}
		p.keys = append(p.keys, k)
		fund = append(fund, k.Address().String())
	}
	chain, err := h.start(filepath.Join(dir, "devchain.log"), nil, bin+"/streamgate-devchain", "--addr", strings.TrimPrefix(chainURL, "http://"),
		"--chain-id", fmt.Sprint(chainID), "--fund", strings.Join(fund, ","), "--max-ahead", "24h")
	if err != nil {
		return nil, err
	}
	err = eventually(ctx, "the dev chain", setupBound, func(ctx context.Context) error {
		c, err := h.dial(ctx, "tcp", netip.AddrPortFrom(netip.AddrFrom4([4]byte{127, 0, 0, 1}), 8545).String())
		if err != nil {
			return errors.Join(err, chain.ended())
		}
		return c.Close()
	})
	if err != nil {
		return nil, err
	}
	keyFile := filepath.Join(dir, "creator.key")
	if err := os.WriteFile(keyFile, []byte(p.keys[0].Hex()), 0o600); err != nil {
		return nil, err
	}
	sign := []string{"--json", "--key-file", keyFile, "--rpc", chainURL}
	var deployed struct{ Contract string }
	if err := h.run(ctx, &deployed, nil, append([]string{bin + "/streamgate", "contract", "deploy", "access-pass", "--name", "Regions"}, sign...)...); err != nil {
		return nil, err
	}
	p.contract = deployed.Contract
	for i, k := range p.keys[1:] {
		if err := h.run(ctx, nil, nil, append([]string{bin + "/streamgate", "contract", "mint", p.contract, evm.Checksum(k.Address()), fmt.Sprint(i + 1)}, sign...)...); err != nil {
			return nil, err
		}
	}
	return p, nil
}

// gate admits holders of a pass.
func (p *passes) gate() string {
	return fmt.Sprintf(`{"any":[{"erc721":{"chain":%d,"contract":"%s","min":1}}],"confirmations":{"%d":0}}`, chainID, p.contract, chainID)
}

// login returns the function by which viewer n signs in with its wallet. The token is kept, as
// browsers keep the cookie.
func (p *passes) login(n int) func(context.Context, *viewer) (string, error) {
	token, until := "", time.Time{}
	return func(ctx context.Context, v *viewer) (string, error) {
		if time.Now().Before(until) {
			return token, nil
		}
		key := p.keys[n+1]
		var ch harness.Challenge
		in := map[string]any{"address": evm.Checksum(key.Address()), "chain_id": chainID}
		if err := v.call(ctx, "/v1/auth/nonce", "", in, &ch); err != nil {
			return "", err
		}
		private, err := crypto.ToECDSA(hexutil.MustDecode(key.Hex()))
		if err != nil {
			return "", err
		}
		sig, err := crypto.Sign(accounts.TextHash([]byte(ch.Message)), private)
		if err != nil {
			return "", err
		}
		sig[64] += 27
		var out struct {
			Token   string    `json:"token"`
			Expires time.Time `json:"expires_at"`
		}
		err = v.call(ctx, "/v1/auth/verify", "", map[string]string{"message": ch.Message, "signature": "0x" + hex.EncodeToString(sig)}, &out)
		if err == nil {
			token, until = out.Token, out.Expires
		}
		return out.Token, err
	}
}

// run runs a command on the host until it ends, and decodes its output unless out is nil.
func (h host) run(ctx context.Context, out any, env []string, args ...string) error {
	cmd := h.command(ctx, args...)
	cmd.Env = append(os.Environ(), env...)
	var stderr strings.Builder
	cmd.Stderr = &stderr
	b, err := cmd.Output()
	if err != nil {
		return fmt.Errorf("%s: %s: %w: %s%s", h.name, strings.Join(args, " "), err, b, stderr.String())
	}
	if out == nil {
		return nil
	}
	if err := json.Unmarshal(b, out); err != nil {
		return fmt.Errorf("%s: %s: %w in %s", h.name, strings.Join(args, " "), err, b)
	}
	return nil
}
