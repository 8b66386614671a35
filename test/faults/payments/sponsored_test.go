package payments

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"math/big"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/signer/core/apitypes"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/hardfork"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// giveaway is a world with an edge, and a video that offers free passes.
type giveaway struct {
	*world
	browser viewer.Client
	edge    string
	video   string
	sale    string
}

func newGiveaway(t *testing.T, s setup) *giveaway {
	g := &giveaway{world: newWorld(t, s)}
	if !s.amsterdam { // anvil lacks Multicall3
		g.must(g.truth.Client().Call(nil, "anvil_setCode", chains.Multicall(), bindings.MulticallRuntime))
	}
	edge, err := g.cluster.Add("edge-1", netlab.Loopback, model.EdgeRole)
	g.must(err)
	edge.Config.Edge.PublicURL = byName(edge.Base)
	g.origin.Config.Origin.Claims.PerAddress = cmp.Or(s.perAddress, 100)
	g.restartWithLimit(g.limit)
	g.edge, g.browser = edge.Base, g.cluster.Viewer().Patient()

	gate := fmt.Appendf(nil, `{"erc5643":{"chain":%d,"contract":"%s"}}`, harness.ChainID, g.pass)
	video, err := g.cluster.Publish(t.Context(), harness.TinyFilm(t), "Free", gate)
	g.must(err)
	g.video = string(video)
	var sale struct{ Contract string }
	terms := map[string]any{"creator": g.viewer.address, "price_wei": "0", "number": 100, "per_wallet": 1}
	g.must(g.post("/v1/passes/"+g.pass+"/sales", terms, &sale))
	g.offer(sale.Contract)
	return g
}

// offer makes sales the video's only ones. Claims are for the first.
func (g *giveaway) offer(sales ...string) {
	g.sale = sales[0]
	offer := map[string][]any{}
	for _, sale := range sales {
		offer["sales"] = append(offer["sales"], map[string]any{"chain": harness.ChainID, "contract": sale})
	}
	wait.Eventually(g.t, "the video offers the sale", func(ctx context.Context) error {
		return g.call(ctx, http.MethodPut, "/v1/videos/"+g.video+"/offer", offer, nil)
	})
}

// signer is a viewer's wallet.
type signer struct {
	address common.Address
	sign    func(hash []byte) []byte
}

// keyWallet returns a wallet whose signatures end in lowestV or one more.
func (g *giveaway) keyWallet(lowestV byte) signer {
	a := g.newAccount()
	return signer{a.address, func(hash []byte) []byte {
		signature, _ := crypto.Sign(hash, a.key) // fails only for a hash of another length
		signature[64] += lowestV
		return signature
	}}
}

// undeployedWallet returns a smart wallet that is about as large as a Safe.
func (g *giveaway) undeployedWallet() signer {
	key, err := operator.KeyFromHex(hexutil.Encode(crypto.FromECDSA(g.viewer.key)))
	g.must(err)
	direct, err := operator.New(g.t.Context(), g.chain.URL(), key)
	g.must(err)
	defer direct.Close()
	factory, err := direct.Create(g.t.Context(), common.FromHex(bindings.SizedFactoryMetaData.Bin))
	g.must(err)

	owner := g.keyWallet(27)
	deployment := bindings.NewSizedFactory().PackDeploy(owner.address, big.NewInt(171), big.NewInt(8))
	call := ethereum.CallMsg{To: (*common.Address)(&factory.Contract), Data: deployment}
	address, err := g.truth.CallContract(g.t.Context(), call, nil)
	g.must(err)
	return signer{common.BytesToAddress(address), func(hash []byte) []byte {
		return sig.Wrapped{Factory: factory.Contract, Deployment: deployment, Signature: owner.sign(hash)}.Encode()
	}}
}

// signedClaim is a viewer who is signed in, and has signed the claim that the edge offered.
type signedClaim struct {
	wallet common.Address
	token  string
	body   map[string]any
}

func (g *giveaway) signIn(s signer) (token string) {
	g.t.Helper()
	wait.Eventually(g.t, "the viewer signs in", func(ctx context.Context) error {
		challenge, err := g.browser.Challenge(ctx, g.edge, s.address.Hex())
		if err != nil {
			return err
		}
		hash := sig.Hash(challenge.Message)
		token, err = g.browser.Verify(ctx, g.edge, challenge.Message, hexutil.Encode(s.sign(hash[:])))
		return err
	})
	return token
}

// signClaim does what the player does before it sends a claim.
func (g *giveaway) signClaim(s signer) signedClaim {
	g.t.Helper()
	c := signedClaim{wallet: s.address, token: g.signIn(s)}
	wait.Eventually(g.t, "the edge offers a claim", func(ctx context.Context) error {
		type offered struct {
			Contract string
			Claim    *struct {
				Deadline  time.Time
				TypedData json.RawMessage `json:"typed_data"`
			}
		}
		var refusal struct {
			Sales      []offered
			TokenSales []offered `json:"token_sales"`
		}
		url := viewer.SessionsURL(g.edge, g.video)
		if err := g.browser.Call(ctx, http.MethodPost, url, c.token, nil, http.StatusForbidden, &refusal); err != nil {
			return err
		}
		sales := slices.Concat(refusal.Sales, refusal.TokenSales)
		if len(sales) == 0 || !strings.EqualFold(sales[0].Contract, g.sale) || sales[0].Claim == nil {
			return fmt.Errorf("it offers %+v", sales)
		}
		offer := sales[0].Claim
		var typed apitypes.TypedData
		g.must(json.Unmarshal(offer.TypedData, &typed))
		hash, _, err := apitypes.TypedDataAndHash(typed)
		g.must(err)
		c.body = map[string]any{"chain": harness.ChainID, "contract": g.sale, "deadline": offer.Deadline,
			"signature": hexutil.Encode(s.sign(hash))}
		return nil
	})
	return c
}

func (g *giveaway) claimsURL() string { return g.edge + "/v1/videos/" + g.video + "/claims" }

// send sends a claim once, and returns its id.
func (g *giveaway) send(c signedClaim) string {
	var status model.ClaimStatus
	err := g.browser.Call(g.t.Context(), http.MethodPost, g.claimsURL(), c.token, c.body, http.StatusAccepted, &status)
	if err != nil {
		g.t.Error(err)
	}
	return status.ID
}

func (g *giveaway) awaitPass(c signedClaim, id string) {
	g.t.Helper()
	g.awaitState("the claim", string(model.ClaimDone), func(ctx context.Context) (string, string, error) {
		var status model.ClaimStatus
		err := g.browser.Call(ctx, http.MethodGet, g.claimsURL()+"/"+id, c.token, nil, http.StatusOK, &status)
		return string(status.State), status.Detail, err
	})
	if n := g.passesOf(c.wallet); n != 1 {
		g.t.Errorf("%s has %d passes", c.wallet, n)
	}
}

func TestUndeployedWalletsAndSignaturesEndingInZeroOrOneAreSponsored(t *testing.T) {
	t.Parallel()
	hardfork.Each(t, func(t *testing.T, amsterdam bool) {
		g := newGiveaway(t, setup{amsterdam: amsterdam, roundTrip: harness.ProviderDelay})
		for _, wallet := range []signer{g.keyWallet(0), g.undeployedWallet()} {
			c := g.signClaim(wallet)
			g.awaitPass(c, g.send(c))
			wait.Eventually(t, "the viewer watches", func(ctx context.Context) error {
				_, err := g.browser.Open(ctx, g.edge, c.token, g.video)
				return err
			})
		}
	})
}

func TestSponsoredClaimsQueueForSixteenSlots(t *testing.T) {
	const slots, viewers = 16, 48
	g := newGiveaway(t, setup{maxPending: slots})
	claims, ids := make([]signedClaim, viewers), make([]string, viewers)
	for i := range claims {
		claims[i] = g.signClaim(g.keyWallet(27))
	}
	g.chain.Pause()
	var all sync.WaitGroup
	for i, c := range claims {
		all.Go(func() { ids[i] = g.send(c) })
	}
	all.Wait()
	g.awaitPending(slots)
	g.chain.Resume()
	for i, c := range claims {
		g.awaitPass(c, ids[i])
	}
}
