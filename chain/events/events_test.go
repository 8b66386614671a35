package events_test

import (
	"bytes"
	"math/big"
	"slices"
	"testing"

	"github.com/streamgate/streamgate/chain/events"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

var (
	topicTransfer            = evm.Keccak256([]byte("Transfer(address,address,uint256)"))
	topicConsecutiveTransfer = evm.Keccak256([]byte("ConsecutiveTransfer(uint256,uint256,address,address)"))
	topicUpdateUser          = evm.Keccak256([]byte("UpdateUser(uint256,address,uint64)"))
	single                   = evm.Keccak256([]byte("TransferSingle(address,address,address,uint256,uint256)"))
	batch                    = evm.Keccak256([]byte("TransferBatch(address,address,address,uint256[],uint256[])"))
	subscription             = evm.Keccak256([]byte("SubscriptionUpdate(uint256,uint64)"))
	block                    = model.BlockRef{Chain: 1, Number: 7, Hash: model.Hash{7}}
	contract                 = model.Address{0xc0}
	alice, bob               = model.Address{0xa1}, model.Address{0xb0}
)

// delegations are the topics of the delegation registry, DelegateAll first.
func delegations() (out []model.Hash) {
	for _, s := range []string{"DelegateAll(address,address,bytes32,bool)", "DelegateContract(address,address,address,bytes32,bool)",
		"DelegateERC721(address,address,address,uint256,bytes32,bool)", "DelegateERC20(address,address,address,bytes32,uint256)",
		"DelegateERC1155(address,address,address,uint256,bytes32,uint256)"} {
		out = append(out, evm.Keccak256([]byte(s)))
	}
	return out
}

func padded(a model.Address) (h model.Hash) {
	copy(h[12:], a[:])
	return h
}

func number(n int64) (h model.Hash) {
	big.NewInt(n).FillBytes(h[:])
	return h
}

func TestDecodeTransfersAndDelegations(t *testing.T) {
	largest := model.Hash(bytes.Repeat([]byte{0xff}, 32))
	cases := map[string]struct {
		topics []model.Hash
		id     string
		ok     bool
	}{
		"transfer":             {[]model.Hash{topicTransfer, padded(alice), padded(bob), number(42)}, "42", true},
		"largest token":        {[]model.Hash{topicTransfer, padded(alice), padded(bob), largest}, "115792089237316195423570985008687907853269984665640564039457584007913129639935", true},
		"run of tokens":        {[]model.Hash{topicConsecutiveTransfer, number(5), padded(alice), padded(bob)}, "5", true},
		"ERC-20 transfer":      {[]model.Hash{topicTransfer, padded(alice), padded(bob)}, "0", true},
		"batch of ids":         {[]model.Hash{batch, padded(contract), padded(alice), padded(bob)}, "0", true},
		"one id, no data":      {[]model.Hash{single, padded(contract), padded(alice), padded(bob)}, "0", true},
		"delegation of all":    {[]model.Hash{delegations()[0], padded(alice), padded(bob)}, "0", true},
		"of a contract":        {[]model.Hash{delegations()[1], padded(alice), padded(bob), padded(contract)}, "0", true},
		"of a token":           {[]model.Hash{delegations()[2], padded(alice), padded(bob), padded(contract)}, "0", true},
		"of coins":             {[]model.Hash{delegations()[3], padded(alice), padded(bob), padded(contract)}, "0", true},
		"of units":             {[]model.Hash{delegations()[4], padded(alice), padded(bob), padded(contract)}, "0", true},
		"something else":       {[]model.Hash{number(1), padded(alice), padded(bob), number(42)}, "", false},
		"anonymous, no topics": {nil, "", false},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			got, ok := events.Decode(rpc.Log{Address: contract, Topics: tc.topics, Index: 3}, block)
			if ok != tc.ok {
				t.Fatalf("decoded: %v", ok)
			}
			want := model.OwnershipChange{Block: block, LogIndex: 3, Token: model.TokenRef{Chain: 1, Contract: contract, ID: tc.id}, From: alice, To: bob}
			if ok && got != want {
				t.Fatalf("got %+v, want %+v", got, want)
			}
		})
	}
}

func TestDecodeUserAndSubscriptionUpdates(t *testing.T) {
	token := model.TokenRef{Chain: 1, Contract: contract, ID: "5"}
	for name, tc := range map[string]struct {
		topics []model.Hash
		want   model.OwnershipChange
		ok     bool
	}{
		"lent":                      {[]model.Hash{topicUpdateUser, number(5), padded(bob)}, model.OwnershipChange{Block: block, Token: token, To: bob}, true},
		"taken back":                {[]model.Hash{topicUpdateUser, number(5), {}}, model.OwnershipChange{Block: block, Token: token}, true},
		"renewed":                   {[]model.Hash{subscription, number(5)}, model.OwnershipChange{Block: block, Token: token}, true},
		"lent, with an extra topic": {[]model.Hash{topicUpdateUser, number(5), padded(bob), number(1)}, model.OwnershipChange{Block: block, Token: token, To: bob}, true},
	} {
		got, ok := events.Decode(rpc.Log{Address: contract, Topics: tc.topics}, block)
		if ok != tc.ok || got != tc.want {
			t.Errorf("%s: %+v, %v", name, got, ok)
		}
	}
	for _, tc := range []struct {
		topics []model.Hash
		want   string
	}{{[]model.Hash{topicTransfer, padded(alice), padded(bob), number(9)}, "9"}, {[]model.Hash{topicUpdateUser, number(5), padded(bob)}, "5"}, {[]model.Hash{subscription, number(5)}, ""}} {
		if id, _ := events.ReceivedToken(rpc.Log{Topics: tc.topics}); id != tc.want {
			t.Errorf("token %q, want %q", id, tc.want)
		}
	}
}

func TestTopicsAreTheHashesOfTheEventSignatures(t *testing.T) {
	got := events.Topics()
	want := append([]model.Hash{topicTransfer, topicConsecutiveTransfer, topicUpdateUser, subscription, single, batch}, delegations()...)
	want = append(want, topicPunkTransfer, topicPunkBought, topicPunkAssign)
	if !slices.Equal(got, want) {
		t.Fatalf("%v", got)
	}
}

func TestDecodeTransferSingleNamesTheToken(t *testing.T) {
	for name, value := range map[string]model.Hash{"some": number(9), "none": {}} {
		id := number(7)
		l := rpc.Log{Address: contract, Topics: []model.Hash{single, padded(contract), padded(alice), padded(alice)}, Data: append(id[:], value[:]...)}
		c, ok := events.Decode(l, block)
		if !ok || c.Token.ID != "7" || c.From != alice || c.To != alice {
			t.Errorf("%s, to oneself: %+v, %v", name, c, ok)
		}
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(append(append(append(topicTransfer[:], make([]byte, 64)...), bytes.Repeat([]byte{0xff}, 32)...), 1))
	f.Add(append(topicConsecutiveTransfer[:], make([]byte, 96)...))
	f.Add(topicTransfer[:])
	f.Add(append(append(topicUpdateUser[:], make([]byte, 64)...), 1, 2, 3))
	f.Add(slices.Concat(topicUpdateUser[:], make([]byte, 31), []byte{5}, bytes.Repeat([]byte{0xff}, 32))) // the user comes first
	f.Add(append(subscription[:], make([]byte, 40)...))
	f.Add(append(append(single[:], make([]byte, 96)...), bytes.Repeat([]byte{0xff}, 64)...))
	for _, d := range delegations() {
		f.Add(append(d[:], make([]byte, 200)...))
	}
	f.Add(append(append(batch[:], make([]byte, 96)...), bytes.Repeat([]byte{0xff}, 32)...))
	f.Fuzz(func(t *testing.T, b []byte) {
		l := rpc.Log{Address: contract}
		for len(b) >= 32 && len(l.Topics) < 4 {
			l.Topics, b = append(l.Topics, model.Hash(b[:32])), b[32:]
		}
		l.Data = b
		c, ok := events.Decode(l, block)
		if id, given := events.ReceivedToken(l); given {
			// ReceivedToken is for logs that were selected by their receiver. Decode also reads other layouts.
			isSelected := c.Token.ID != "" && l.Topics[2] == padded(c.To)
			if !ok || isSelected && id != c.Token.ID {
				t.Fatalf("ReceivedToken %q, Decode %+v", id, c)
			}
		}
		if !ok {
			return
		}
		if c.Token.ID == "" { // something moved at the contract
			if c.From != (model.Wallet{}) || c.To != (model.Wallet{}) || c.Token.Contract != contract || c.Block != block {
				t.Fatalf("%+v", c)
			}
			return
		}
		n, valid := new(big.Int).SetString(c.Token.ID, 10)
		if !valid || n.Sign() < 0 || n.BitLen() > 256 || c.Token.Contract != contract || c.Block != block {
			t.Fatalf("%+v", c)
		}
	})
}
