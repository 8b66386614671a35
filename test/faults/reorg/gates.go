package main

import (
	"context"
	"fmt"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/gate"
)

// tested is a gate as creators write it, with its meaning as a rule.
type tested struct {
	name    string
	gate    model.Gate
	confirm uint64
	means   rule
	silent  func(*world) common.Address // the collection, if its rights can end without an event
}

// makeGates creates all gates and their viewers.
func (w *world) makeGates() error {
	pass := func(w *world) common.Address { return w.pass }
	tickets := func(w *world) common.Address { return w.tickets }
	coin := func(w *world) common.Address { return w.coin }
	token := func(rest string) string {
		return fmt.Sprintf(`{"chain":%d,"contract":"%s"%s}`, w.id(), evm.Checksum(model.Address(w.pass)), rest)
	}
	units := fmt.Sprintf(`{"chain":%d,"contract":"%s","token_id":"5","min":2}`, w.id(), evm.Checksum(model.Address(w.tickets)))
	amount := fmt.Sprintf(`{"chain":%d,"contract":"%s","min":"1000"}`, w.id(), evm.Checksum(model.Address(w.coin)))
	held := ownsAny(1)
	ticket := balance(tickets, "balanceOf(address,uint256)", 2, id(5))
	rich := balance(coin, "balanceOf(address)", 1000)
	standing, rights := `,"delegates":true}`, fmt.Sprintf(`,"delegates":{"rights":"0x%x"}}`, limited())
	tokensOf := func(least int, ids ...int64) func(*share) rule {
		return func(s *share) rule { return ownsSome(least, s.among(ids)...) }
	}
	some := func(least int64, whole rule) func(*share) rule {
		return func(s *share) rule { return s.reaches(least, whole) }
	}
	for _, g := range []struct {
		name, json string
		confirm    uint64
		means      rule
	}{
		{"token 1", `{"erc721":` + token(`,"token_ids":["1"]`) + `}`, 0, owns(1)},
		{"token 1, two confirmations", `{"erc721":` + token(`,"token_ids":["1"]`) + `}`, 2, owns(1)},
		{"two of three tokens", `{"erc721":` + token(`,"token_ids":["1","2","3"],"min":2`) + `}`, 0, ownsSome(2, 1, 2, 3)},
		{"any token", `{"erc721":` + token(``) + `}`, 0, held},
		{"three tokens, one confirmation", `{"erc721":` + token(`,"min":3`) + `}`, 1, ownsAny(3)},
		{"user of token 1 or 2", `{"erc4907_user":` + token(`,"token_ids":["1","2"]`) + `}`, 0, uses(1, 2)},
		{"user of any token", `{"erc4907_user":` + token(``) + `}`, 0, uses(1, 2, 3, 4, 5, 6, 7, 8)},
		{"subscription to token 4 or 5", `{"erc5643":` + token(`,"token_ids":["4","5"]`) + `}`, 0, subscribed(4, 5)},
		{"two units", `{"erc1155":` + units + `}`, 0, ticket},
		{"an amount, one confirmation", `{"erc20":` + amount + `}`, 1, rich},
		{"token 1 or units", `{"any":[{"erc721":` + token(`,"token_ids":["1"]`) + `},{"erc1155":` + units + `}]}`, 0, either(owns(1), ticket)},
		{"a token and an amount", `{"all":[{"erc721":` + token(``) + `},{"erc20":` + amount + `}]}`, 0, both(held, rich)},
		{"token 1, or a delegation", `{"erc721":` + token(`,"token_ids":["1"]`) + standing, 0, delegated(owns(1), pass, [32]byte{}, toToken, tokensOf(1, 1))},
		{"two tokens, or a delegation, one confirmation", `{"erc721":` + token(`,"min":2`) + standing, 1,
			delegated(ownsAny(2), pass, [32]byte{}, toToken, tokensOf(2))},
		{"user of token 1 or 2, or a delegation with these rights", `{"erc4907_user":` + token(`,"token_ids":["1","2"]`) + rights, 0,
			delegated(uses(1, 2), pass, limited(), toToken, func(s *share) rule { return uses(s.among([]int64{1, 2})...) })},
		{"two units, or a delegation", `{"erc1155":` + units + standing, 0, delegated(ticket, tickets, [32]byte{}, toUnits, some(2, ticket))},
		{"an amount, or a delegation with these rights, two confirmations", `{"erc20":` + amount + rights, 2, delegated(rich, coin, limited(), toAmount, some(1000, rich))},
		{"relic 1", w.firstOf(w.relics), 0, ownerAt(func(w *world) common.Address { return w.relics })},
		{forAccounts, fmt.Sprintf(`{"allow":["%s","%s"]}`, evm.Checksum(model.Address(w.accounts[0])), evm.Checksum(model.Address(w.accounts[1]))), 0, anybody},
	} {
		if err := w.addGate(g.json, tested{name: g.name, confirm: g.confirm, means: g.means}); err != nil {
			return err
		}
	}
	return w.makeSilentGates()
}

// addGate adds a gate from JSON, with its viewers.
func (w *world) addGate(json string, t tested) (err error) {
	t.gate, err = gate.Parse([]byte(json), gate.Known{Chains: map[model.ChainID]uint64{w.id(): t.confirm}, Registries: map[model.ChainID]model.Address{w.id(): model.Address(w.registry)}})
	if err != nil {
		return fmt.Errorf("gate %q: %w", t.name, err)
	}
	t.gate.Recheck = recheck
	w.gates = append(w.gates, t)
	w.addViewers(len(w.gates) - 1)
	return nil
}

// firstOf returns a gate that requires token 1 of a collection.
func (w *world) firstOf(collection common.Address) string {
	return fmt.Sprintf(`{"erc721":{"chain":%d,"contract":"%s","token_ids":["1"]}}`, w.id(), evm.Checksum(model.Address(collection)))
}

// forAccounts returns a gate that requires only an account's signature.
const forAccounts = "the accounts"

func anybody(context.Context, *truth, common.Address) (bool, error) { return true, nil }

// addViewers lists the viewers of a gate: the wallets, and signers for accounts that can satisfy
// it.
func (w *world) addViewers(g int) {
	t := w.gates[g]
	if t.name != forAccounts {
		for i := range wallets {
			w.viewers = append(w.viewers, viewer{g, i, nobody})
		}
	}
	if t.name == forAccounts || t.gate.Rule.ERC20 != nil {
		for i := range accounts {
			for signer := range wallets {
				w.viewers = append(w.viewers, viewer{g, wallets + i, signer})
			}
		}
	}
}
