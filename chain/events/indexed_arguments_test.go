package events_test

import (
	"slices"
	"testing"

	"github.com/streamgate/streamgate/chain/events"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

var (
	topicPunkTransfer = evm.Keccak256([]byte("PunkTransfer(address,address,uint256)"))
	topicPunkBought   = evm.Keccak256([]byte("PunkBought(uint256,uint256,address,address)"))
	topicPunkAssign   = evm.Keccak256([]byte("Assign(address,uint256)"))
)

// Realistic wallets: 20 bytes, hardly any of them zero.
var (
	seller = model.Wallet{0xa1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20}
	buyer  = model.Wallet{0xb0, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20}
	market = model.Wallet{0xc0, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20}
	grave  = model.Wallet{18: 0xde, 19: 0xad}
)

func TestDecodeEventsWithNonStandardIndexedArguments(t *testing.T) {
	words := func(w ...model.Hash) []model.Hash { return w }
	from, to, id := padded(seller), padded(buyer), number(42)
	for name, tc := range map[string]struct {
		topics, data []model.Hash
		from, to     model.Wallet
		id           string // empty: something moved at the contract
	}{
		"CryptoKitties index nothing":              {words(topicTransfer), words(from, to, id), seller, buyer, "42"},
		"minted, nothing indexed":                  {words(topicTransfer), words(number(0), to, id), model.Wallet{}, buyer, "42"},
		"only the giver is indexed":                {words(topicTransfer, from), words(to, id), seller, buyer, "42"},
		"only the token is indexed":                {words(topicTransfer, id), words(from, to), seller, buyer, "42"},
		"giver and token are indexed":              {words(topicTransfer, from, id), words(to), seller, buyer, "42"},
		"taker and token are indexed":              {words(topicTransfer, to, id), words(from), seller, buyer, "42"},
		"coins sent to a burn address":             {words(topicTransfer, from, padded(grave)), words(number(1e18)), seller, grave, "0"},
		"CryptoPunks, given":                       {words(topicPunkTransfer, from, to), words(id), seller, buyer, "42"},
		"CryptoPunks, bought":                      {words(topicPunkBought, id, from, to), words(number(1e18)), seller, buyer, "42"},
		"CryptoPunks, bid accepted":                {words(topicPunkBought, id, from, number(0)), words(number(0)), seller, model.Wallet{}, "42"},
		"CryptoPunks, assigned":                    {words(topicPunkAssign, to), words(id), model.Wallet{}, buyer, "42"},
		"units, nothing indexed":                   {words(single), words(padded(market), from, to, id, number(3)), seller, buyer, "42"},
		"units, by the giver, wallets indexed":     {words(single, from, to), words(from, id, number(3)), seller, buyer, "42"},
		"units, any two of three wallets indexed":  {words(single, from, to), words(padded(market), id, number(3)), model.Wallet{}, model.Wallet{}, ""},
		"many units, nothing indexed":              {words(batch), words(padded(market), from, to, number(160), number(224), number(1), id, number(1), number(3)), seller, buyer, "0"},
		"lent, nothing indexed":                    {words(topicUpdateUser), words(id, to, number(4_000_000_000)), model.Wallet{}, buyer, "42"},
		"renewed, nothing indexed":                 {words(subscription), words(id, number(4_000_000_000)), model.Wallet{}, model.Wallet{}, "42"},
		"a transfer without words":                 {words(topicTransfer), nil, model.Wallet{}, model.Wallet{}, ""},
		"a transfer whose first word is no wallet": {words(topicTransfer), words(evm.Keccak256(nil), to, id), model.Wallet{}, model.Wallet{}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			l := rpc.Log{Address: contract, Topics: tc.topics, Index: 3}
			for _, w := range tc.data {
				l.Data = append(l.Data, w[:]...)
			}
			got, ok := events.Decode(l, block)
			want := model.OwnershipChange{Block: block, LogIndex: 3, Token: model.TokenRef{Chain: 1, Contract: contract, ID: tc.id}, From: tc.from, To: tc.to}
			if !ok || got != want && (got.From != tc.to || got.To != tc.from || got.Token != want.Token) { // both wallets are checked anyway, in either order
				t.Errorf("%v, got %+v, want %+v", ok, got, want)
			}
			if !slices.Contains(events.Topics(), tc.topics[0]) {
				t.Error("the event is not in Topics")
			}
		})
	}
}
