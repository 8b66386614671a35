package server_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

var (
	freePasses = model.SaleRef{Chain: 1, Contract: model.Address{7}}
	dearPasses = model.SaleRef{Chain: 1, Contract: model.Address{8}}
)

// Describe says that the viewer has no pass, and that both sales are open.
func (f *fakes) Describe(
	_ context.Context, gate json.RawMessage, w model.Wallet, at []model.BlockRef, sales []model.SaleRef,
) (out model.RefusalDetails, err error) {
	if w != viewer || (gate != nil && len(at) != 1) {
		return out, fault.New("test", fault.Invalid, "asked about %v at %v", w, at)
	}
	out.Rules = []model.Requirement{{Rule: "erc721", Name: "Workshop Pass", Held: "0", Needed: "1"}}
	for _, s := range sales {
		if s == unreadableSale {
			continue
		}
		if s.Contract[0] == tokenSale(0).Contract[0] {
			out.Sales = append(out.Sales, tokenSale(int(s.Contract[1])))
			continue
		}
		price := "26"
		if s == freePasses {
			price = "0"
		}
		out.Sales = append(out.Sales, model.Sale{SaleRef: s, Pass: namedPass, Price: price, Supply: 2, Open: true})
	}
	return out, nil
}

// ClaimsPaid says that the origin pays on chain 1.
func (f *fakes) ClaimsPaid(context.Context, model.VideoID) (model.ClaimsPaid, error) {
	return model.ClaimsPaid{Chains: []model.ChainID{1},
		Currencies: []model.SponsoredCurrency{{Chain: 1, Token: dollar.Token, MinPrice: "26"}}}, nil
}

// Claim accepts the claim that TestClaimIsForTheWalletThatIsSignedIn sends.
func (f *fakes) Claim(_ context.Context, _ model.VideoID, c model.SignedClaim) (model.ClaimStatus, error) {
	if c.Wallet != viewer || c.SaleRef != freePasses || string(c.Signature) != "\x12\x34" || c.Client == "" {
		return model.ClaimStatus{}, fault.New("test", fault.Invalid, "claim %+v", c)
	}
	return model.ClaimStatus{ID: "c1", State: model.ClaimWaiting}, nil
}

func (f *fakes) ClaimStatus(_ context.Context, _ model.VideoID, id string) (model.ClaimStatus, error) {
	if id != "c1" {
		return model.ClaimStatus{}, fault.New("test", fault.NotFound, "no such claim")
	}
	return model.ClaimStatus{ID: id, State: model.ClaimDone}, nil
}

func refusedAt(block uint64) *server.Denied {
	return &server.Denied{Verdict: model.Verdict{Rule: "erc721", Reason: "holds none", Blocks: []model.BlockRef{{Chain: 5, Number: block}}},
		Receipt: model.Receipt{Decision: model.Denied, Wallet: viewer}}
}

func TestRefusalSaysWhatTheWalletHas(t *testing.T) {
	h := start(t)
	h.changeVideo(func(v *model.PublicVideo) {
		v.Gate = gateFor(namedPass)
		v.Offer = &model.Offer{URL: "https://yard.example/courses", Words: "Courses", Sales: []model.SaleRef{freePasses, dearPasses}}
	})
	h.denied.Store(refusedAt(9))
	got := h.do(h.client("h2"), "POST", "/v1/videos/v1/sessions", "", "Authorization", "Bearer "+h.token())
	var out struct {
		Detail string
		Wallet model.Wallet
		Chain  int `json:"chain_id"`
		Block  int `json:"block_number"`
		Rules  []model.Requirement
		Link   struct{ Host, Words string }
		Sales  []struct {
			Transaction struct{ ChainID, Value, Data string }
			Claim       *struct {
				TypedData struct {
					PrimaryType string
					Message     struct{ Wallet, Number string }
				} `json:"typed_data"`
			}
		}
	}
	if err := json.Unmarshal([]byte(got.body), &out); err != nil || got.status != 403 || got.problem != "denied" {
		t.Fatalf("status %d: %s", got.status, got.body)
	}
	if out.Detail != "holds none" || out.Wallet != viewer || out.Chain != 5 || out.Block != 9 || len(out.Rules) != 1 || out.Rules[0].Name != "Workshop Pass" || out.Link.Host != "yard.example" || out.Link.Words != "Courses" {
		t.Errorf("%s", got.body)
	}
	if len(out.Sales) != 2 || out.Sales[0].Claim == nil || out.Sales[1].Claim != nil ||
		out.Sales[1].Transaction.Value != "0x1a" || out.Sales[1].Transaction.ChainID != "0x1" {
		t.Fatalf("sales: %s", got.body)
	}
	if c := out.Sales[0].Claim.TypedData; c.PrimaryType != "ClaimPass" || !strings.EqualFold(c.Message.Wallet, viewer.String()) || c.Message.Number != "0" {
		t.Errorf("claim %+v", c)
	}
}

func TestWaitingRequestOpensASessionWhenThePassArrives(t *testing.T) {
	h := start(t)
	c, auth := h.client("h2"), "Bearer "+h.token()
	h.denied.Store(refusedAt(9))
	if got := h.do(c, "POST", "/v1/videos/v1/sessions?wait=soon", "", "Authorization", auth); got.status != 400 {
		t.Errorf("wait=soon: status %d", got.status)
	}
	done := make(chan response, 1)
	go func() { done <- h.do(c, "POST", "/v1/videos/v1/sessions?wait=20", "", "Authorization", auth) }()
	for {
		select {
		case got := <-done:
			if got.status != 201 {
				t.Errorf("status %d: %s", got.status, got.body)
			}
			return
		case <-time.After(20 * time.Millisecond): // until the request waits
			h.denied.Store(nil)
			h.waiting.OwnershipChanged(model.OwnershipChange{Block: model.BlockRef{Chain: 5, Number: 10}, To: viewer})
		}
	}
}

func TestClaimIsForTheWalletThatIsSignedIn(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	const path = "/v1/videos/v1/claims"
	const claim = `{"chain":1,"contract":"0x0700000000000000000000000000000000000000","deadline":"2030-01-01T00:00:00Z","signature":"0x1234"}`
	if got := h.do(c, "POST", path, claim); got.status != 401 {
		t.Errorf("without a login: status %d", got.status)
	}
	if got := h.do(c, "POST", path, claim, "Authorization", "Bearer "+h.token()); got.status != 202 || !strings.Contains(got.body, `"id":"c1"`) {
		t.Errorf("status %d: %s", got.status, got.body)
	}
	for _, bad := range []string{`{`, `{"chain":1}`, strings.Replace(claim, "0x1234", "zz", 1)} {
		if got := h.do(c, "POST", path, bad, "Authorization", "Bearer "+h.token()); got.status != 400 {
			t.Errorf("%s: status %d", bad, got.status)
		}
	}
	if got := h.do(c, "GET", path+"/c1", ""); got.status != 200 || !strings.Contains(got.body, "done") {
		t.Errorf("status %d: %s", got.status, got.body)
	}
	if got := h.do(c, "GET", path+"/c2", ""); got.status != 404 {
		t.Errorf("unknown claim: status %d", got.status)
	}
}
