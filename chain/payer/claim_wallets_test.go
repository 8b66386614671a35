package payer_test

import (
	"bytes"
	"context"
	"math/big"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/ethclient"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/devchain"
	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/hardfork"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// shop is a Payer with a free sale and a factory of wallets, on a chain that mines at once.
type shop struct {
	*world
	direct   *operator.Operator
	client   *ethclient.Client
	sale     model.Address
	factory  model.Address
	deadline time.Time
}

func newShop(t *testing.T, amsterdam bool) *shop {
	tier.Slow(t)
	ctx := t.Context()
	s := &shop{world: &world{t: t, key: newKey(t)}, deadline: time.Now().Add(24 * time.Hour)}
	geth, err := devchain.Start(context.Background(), devchain.Config{Addr: "127.0.0.1:0", ChainID: chainID,
		MaxAhead: time.Hour, Amsterdam: amsterdam, Fund: []model.Address{s.key.Address()}})
	must(t, err)
	t.Cleanup(func() { _ = geth.Close() })
	s.direct, err = operator.New(ctx, geth.URL(), s.key)
	must(t, err)
	t.Cleanup(s.direct.Close)
	s.client, err = ethclient.Dial(geth.URL())
	must(t, err)
	t.Cleanup(s.client.Close)

	s.pass, err = s.direct.DeployAccessPass(ctx, "Free", "F")
	must(t, err)
	terms := sale.Terms{Pass: s.pass, Creator: s.key.Address(), Supply: 99, PerWallet: 2, FirstID: 1, Lasts: time.Hour}
	code, err := terms.Code(time.Now())
	must(t, err)
	made, err := s.direct.DeploySale(ctx, code)
	must(t, err)
	s.sale = made.Contract
	_, err = s.direct.GrantRole(ctx, s.pass, "minter", s.sale)
	must(t, err)
	made, err = s.direct.Create(ctx, common.FromHex(bindings.SizedFactoryMetaData.Bin))
	must(t, err)
	s.factory = made.Contract
	s.Payer, _ = runPayer(t, geth.URL(), s.key, 50*time.Millisecond)
	return s
}

func (s *shop) read(contract model.Address, data []byte) []byte {
	s.t.Helper()
	result, err := s.client.CallContract(s.t.Context(), ethereum.CallMsg{To: (*common.Address)(&contract), Data: data}, nil)
	must(s.t, err)
	return result
}

// sign signs a wallet's next claim. The last byte is lowestV or one more.
func (s *shop) sign(key operator.Key, wallet model.Wallet, lowestV byte) []byte {
	s.t.Helper()
	digest := s.read(s.sale, bindings.NewPassSale().PackClaimDigest(common.Address(wallet), big.NewInt(s.deadline.Unix())))
	private, err := crypto.HexToECDSA(key.Hex()[2:])
	must(s.t, err)
	signature, err := crypto.Sign(digest, private)
	must(s.t, err)
	signature[64] += lowestV
	return signature
}

// undeployed returns the address of a future wallet, and its wrapper with a signature of its next claim.
func (s *shop) undeployed(owner operator.Key, codeBytes, slots int64) (model.Wallet, sig.Wrapped) {
	data := bindings.NewSizedFactory().PackDeploy(common.Address(owner.Address()), big.NewInt(codeBytes), big.NewInt(slots))
	wallet := model.Wallet(common.BytesToAddress(s.read(s.factory, data)))
	return wallet, sig.Wrapped{Factory: s.factory, Deployment: data, Signature: s.sign(owner, wallet, 27)}
}

// claim returns the transaction of a claim once that is mined. A refused claim must not sign one.
func (s *shop) claim(wallet model.Wallet, signature []byte) (*types.Transaction, error) {
	s.t.Helper()
	log, tx := &memoryLog{}, new(types.Transaction)
	err := s.Claim(s.t.Context(), model.SignedClaim{SaleRef: model.SaleRef{Chain: chainID, Contract: s.sale},
		Wallet: wallet, Deadline: s.deadline, Signature: signature}, log)
	signed, _ := log.now()
	if err != nil {
		if len(signed) > 0 {
			s.t.Errorf("a transaction was signed, although: %v", err)
		}
		return nil, err
	}
	s.await(log, model.PaymentMined)
	must(s.t, tx.UnmarshalBinary(signed[0]))
	return tx, nil
}

// wantPass claims a pass, and checks that it arrives by a transaction to this contract.
func (s *shop) wantPass(what string, wallet model.Wallet, signature []byte, through model.Address) {
	s.t.Helper()
	balanceOf := bindings.NewAccessPass().PackBalanceOf(common.Address(wallet))
	before := s.read(s.pass, balanceOf)
	tx, err := s.claim(wallet, signature)
	if err != nil {
		s.t.Errorf("%s: %v", what, err)
		return
	}
	s.t.Logf("%s: gas limit %d", what, tx.Gas())
	if *tx.To() != common.Address(through) || bytes.Equal(s.read(s.pass, balanceOf), before) {
		s.t.Errorf("%s: no pass, or the transaction went to %s", what, tx.To())
	}
}

func (s *shop) wantRefusal(what string, wallet model.Wallet, signature []byte, kind fault.Kind, says string) {
	s.t.Helper()
	if _, err := s.claim(wallet, signature); fault.KindOf(err) != kind || !strings.Contains(fault.Public(err), says) {
		s.t.Errorf("%s: %v", what, err)
	}
}

// lowVWallet is the creation code of a contract account that accepts a 65-byte signature only if it ends in 1, as a
// Safe does for an approved hash. The runtime code returns ERC-1271's magic value times (byte 164 of the call == 1).
const lowVWallet = "78" + "60a43560001a600114" + "631626ba7e0260e01b" + "5f5260205ff300" + "5f5260196007f3"

func TestSignaturesThatEndInZeroOrOneAreSponsored(t *testing.T) {
	s := newShop(t, hardfork.Amsterdam())
	for seen := map[byte]bool{}; len(seen) < 2; {
		key := newKey(t)
		signature := s.sign(key, key.Address(), 0)
		if !seen[signature[64]] {
			s.wantPass("a key", key.Address(), signature, s.sale)
		}
		seen[signature[64]] = true
	}
	victim := newKey(t).Address()
	s.wantRefusal("another key", victim, s.sign(newKey(t), victim, 0), fault.Conflict, "not signed by this wallet")

	safe, err := s.direct.Create(t.Context(), common.FromHex(lowVWallet))
	must(t, err)
	signature := s.sign(newKey(t), safe.Contract, 0)
	signature[64] = 28
	s.wantRefusal("a contract's signature with 28", safe.Contract, signature, fault.Conflict, "not signed by this wallet")
	signature[64] = 1
	s.wantPass("a contract's signature with 1", safe.Contract, signature, s.sale)
}

func TestUndeployedWalletIsDeployedWithinABound(t *testing.T) {
	hardfork.Each(t, func(t *testing.T, amsterdam bool) {
		s := newShop(t, amsterdam)
		for name, size := range map[string]struct{ codeBytes, slots int64 }{
			"like a Coinbase Smart Wallet": {61, 6},
			"like a Safe with five owners": {171, 12},
		} {
			owner := newKey(t)
			wallet, wrapper := s.undeployed(owner, size.codeBytes, size.slots)
			s.wantPass(name, wallet, wrapper.Encode(), chains.Multicall())
			wrapper.Signature = s.sign(owner, wallet, 27)
			s.wantPass("deployed, but still wrapped", wallet, wrapper.Encode(), s.sale)
		}
		for _, slots := range []int64{25, 120, 200} {
			if slots == 25 && !amsterdam {
				continue // within the bound
			}
			wallet, wrapper := s.undeployed(newKey(t), 45, slots)
			s.wantRefusal("a large wallet", wallet, wrapper.Encode(), fault.Conflict, "send any transaction from it")
		}

		wallet, wrapper := s.undeployed(newKey(t), 45, 1)
		wrapper.Signature = s.sign(newKey(t), wallet, 27)
		s.wantRefusal("a stranger's signature", wallet, wrapper.Encode(), fault.Conflict, "not signed by this wallet")
		s.wantRefusal("a malformed wrapper", wallet, wrapper.Encode()[40:], fault.Invalid, "malformed")
	})
}

func TestWrapperThatNamesTheCollectionGainsNothing(t *testing.T) {
	s, thief := newShop(t, hardfork.Amsterdam()), newKey(t)
	grant, err := operator.GrantRoleData("admin", thief.Address())
	must(t, err)
	mint := bindings.NewAccessPass().PackMint(common.Address(thief.Address()), big.NewInt(777))

	for _, data := range [][]byte{grant, mint} {
		wallet, honest := s.undeployed(newKey(t), 45, 1)
		direct := sig.Wrapped{Factory: s.pass, Deployment: data, Signature: honest.Signature}
		s.wantRefusal("the collection as factory", wallet, direct.Encode(), fault.Conflict, "could not set it up")

		// This claim succeeds, so its calls are really made.
		nested := sig.Wrapped{Factory: chains.Multicall(), Signature: honest.Signature,
			Deployment: bindings.NewMulticall().PackAggregate3([]bindings.MulticallCall3{
				{Target: common.Address(s.pass), CallData: data, AllowFailure: true},
				{Target: common.Address(s.factory), CallData: honest.Deployment},
			})}
		s.wantPass("the collection beside a real factory", wallet, nested.Encode(), chains.Multicall())

		// A key needs no deployment, so its wrapper is dropped.
		key := newKey(t)
		direct.Signature = s.sign(key, key.Address(), 0)
		s.wantPass("a key's signature in a wrapper", key.Address(), direct.Encode(), s.sale)
	}
	logs, err := s.client.FilterLogs(t.Context(), ethereum.FilterQuery{FromBlock: new(big.Int),
		Addresses: []common.Address{common.Address(s.pass)}})
	must(t, err)
	granted := crypto.Keccak256Hash([]byte("RoleGranted(bytes32,address,address)"))
	for _, l := range logs {
		toStranger := l.Topics[0] == granted &&
			!slices.Contains([]model.Address{s.key.Address(), s.sale}, model.Address(common.BytesToAddress(l.Topics[2][:])))
		if toStranger || slices.Contains(l.Topics, common.BigToHash(big.NewInt(777))) {
			t.Errorf("the collection obeyed: %+v", l)
		}
	}
}

func TestUndeployedWalletIsToldWhatToDoWithoutATrustedMulticall(t *testing.T) {
	w := newWorld(t, onlyBlocks) // anvil has no Multicall3
	wrapper := sig.Wrapped{Factory: w.pass, Signature: []byte{1}}
	claim := model.SignedClaim{Wallet: model.Wallet{1, 2}, Deadline: time.Now(), Signature: wrapper.Encode()}
	err := w.Claim(t.Context(), claim, &memoryLog{})
	if fault.KindOf(err) != fault.Conflict || !strings.Contains(err.Error(), "cannot set it up on this chain") {
		t.Errorf("%v", err)
	}
}
