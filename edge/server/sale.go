package server

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"math/big"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/net/fairshare"
)

const (
	// claimData is the call claim() of contracts/src/PassSale.sol.
	claimData = "0x4e71d92d"
	// claimLife is how long a signed claim is valid. People have time to read what they sign.
	claimLife = 15 * time.Minute
	// maxClaimBytes bounds a claim as JSON, most of which is the signature of a contract account.
	maxClaimBytes = 64 << 10
)

// Claims carries out claims of viewers without coins: an origin pays for the transaction. It must
// return when ctx ends.
type Claims interface {
	// ClaimsPaid tells on which chains the origin of a video pays now.
	ClaimsPaid(ctx context.Context, video model.VideoID) (model.ClaimsPaid, error)
	Claim(ctx context.Context, video model.VideoID, c model.SignedClaim) (model.ClaimStatus, error)
	ClaimStatus(ctx context.Context, video model.VideoID, id string) (model.ClaimStatus, error)
}

// saleOffer is a sale with what a wallet needs to get a pass from it.
type saleOffer struct {
	model.Sale
	// Approvals are for a sale that takes a token. Each must be mined before the next one, and before Transaction.
	Approvals []*walletTransaction `json:"approvals,omitempty"`
	// Transaction gets the pass for a wallet that has coins.
	Transaction *walletTransaction `json:"transaction,omitempty"`
	// Claim is for a wallet without coins: it signs TypedData, and the operator pays.
	Claim *claimOffer `json:"claim,omitempty"`
}

// saleOffers are the sales that a wallet is offered. Every entry of Sales has a price in wei.
type saleOffers struct {
	Sales      []saleOffer `json:"sales,omitempty"`
	TokenSales []saleOffer `json:"token_sales,omitempty"`
}

func newSaleOffers(all []model.Sale, w model.Wallet, paid model.ClaimsPaid) (out saleOffers) {
	for _, s := range all {
		if s.IsForToken() {
			out.TokenSales = append(out.TokenSales, offerTo(w, s, paid))
		} else {
			out.Sales = append(out.Sales, offerTo(w, s, paid))
		}
	}
	return out
}

func offerTo(w model.Wallet, s model.Sale, paid model.ClaimsPaid) saleOffer {
	// Contracts compare deadlines with the chain's time, which is ahead after the demo skips a day, or if our clock is slow.
	now := time.Now()
	if s.ReadAt.After(now) {
		now = s.ReadAt
	}

	if s.IsForToken() {
		return newTokenOffer(s, w, paid, now)
	}
	return newSaleOffer(s, w, slices.Contains(paid.Chains, s.Chain), now)
}

// walletTransaction has the fields that eth_sendTransaction wants.
type walletTransaction struct {
	ChainID string `json:"chainId"` // in hex, as wallets want it
	From    string `json:"from"`
	To      string `json:"to"`
	Data    string `json:"data"`
	Value   string `json:"value"`
}

// callFrom returns a transaction that sends no coins.
func callFrom(w model.Wallet, chain model.ChainID, to model.Address, data string) *walletTransaction {
	return &walletTransaction{ChainID: "0x" + strconv.FormatUint(uint64(chain), 16), From: evm.Checksum(w), To: evm.Checksum(to),
		Data: data, Value: "0x0"}
}

func claimDeadline(now time.Time) time.Time { return now.Add(claimLife).Truncate(time.Second).UTC() }

type claimOffer struct {
	Deadline  time.Time `json:"deadline"`
	TypedData any       `json:"typed_data"` // for eth_signTypedData_v4 (EIP-712)
	// Video is the one for whose route the claim is. Only the library names it.
	Video model.VideoID `json:"video,omitempty"`
}

// newSaleOffer adds to a sale how this wallet gets a pass, if it can. paid says that an operator pays
// for claims on the sale's chain.
func newSaleOffer(s model.Sale, w model.Wallet, paid bool, now time.Time) saleOffer {
	out := saleOffer{Sale: s}
	if !s.Open {
		return out
	}
	out.Transaction = callFrom(w, s.Chain, s.Contract, claimData)
	out.Transaction.Value = hexNumber(s.Price)
	if paid && s.Price == "0" {
		deadline := claimDeadline(now)
		out.Claim = &claimOffer{Deadline: deadline, TypedData: claimMessage(s, w, deadline)}
	}
	return out
}

// passkeyURL returns the page on which a passkey gets a pass of a sale; empty if it cannot.
func passkeyURL(v *model.PublicVideo, s model.Sale) string {
	fitsPasskeys := slices.Contains(v.PasskeyPasses, model.TokenRef{Chain: s.Chain, Contract: s.Pass})
	if !s.Open || s.Price != "0" || !fitsPasskeys {
		return ""
	}
	return v.ClaimPage + "?" + url.Values{"video": {string(v.ID)}, "sale": {s.Contract.String()}}.Encode()
}

type typedField struct {
	Name string `json:"name"`
	Type string `json:"type"`
}

func domainFields() []typedField {
	return []typedField{{"name", "string"}, {"version", "string"}, {"chainId", "uint256"}, {"verifyingContract", "address"}}
}

// claimMessage is what the wallet signs. The contract checks the same message, so nobody can claim for
// another wallet, or twice with one signature.
func claimMessage(s model.Sale, w model.Wallet, deadline time.Time) any {
	return map[string]any{
		"types": map[string][]typedField{
			"EIP712Domain": domainFields(),
			"ClaimPass":    {{"pass", "address"}, {"wallet", "address"}, {"number", "uint256"}, {"deadline", "uint256"}},
		},
		"primaryType": "ClaimPass",
		"domain":      map[string]any{"name": "StreamGate", "version": "1", "chainId": uint64(s.Chain), "verifyingContract": evm.Checksum(s.Contract)},
		"message": map[string]any{"pass": evm.Checksum(s.Pass), "wallet": evm.Checksum(w), "number": strconv.FormatUint(uint64(s.Taken), 10),
			"deadline": strconv.FormatInt(deadline.Unix(), 10)},
	}
}

// claim passes a signed claim on to the video's origin, for the wallet that is signed in.
func (s *Server) claim(w http.ResponseWriter, r *http.Request) error {
	const op = "edge/server.claim"
	video := model.VideoID(r.PathValue("video"))
	viewer, err := s.signin.Viewer(r)
	if err != nil {
		return err
	}
	if s.Claims == nil {
		return fault.New(op, fault.NotFound, "sponsored claims are not enabled here")
	}
	var in struct {
		Chain     model.ChainID `json:"chain"`
		Contract  string        `json:"contract"`
		Deadline  time.Time     `json:"deadline"`
		Signature string        `json:"signature"`
	}
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxClaimBytes)).Decode(&in); err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	contract, err := evm.ParseAddress(in.Contract)
	if err != nil {
		return fault.At(op, fault.Invalid, "/contract", "%s", fault.Detail(err))
	}
	signature, err := hex.DecodeString(strings.TrimPrefix(in.Signature, "0x"))
	if err != nil || len(signature) == 0 {
		return fault.At(op, fault.Invalid, "/signature", "want the wallet's signature of the claim in hex")
	}
	status, err := s.Claims.Claim(r.Context(), video, model.SignedClaim{SaleRef: model.SaleRef{Chain: in.Chain, Contract: contract},
		Wallet: viewer.Wallet, Deadline: in.Deadline, Signature: signature, Client: fairshare.Client(r.RemoteAddr).String()})
	if err != nil {
		return err
	}
	reply.JSON(w, http.StatusAccepted, status)
	return nil
}

// claimStatus tells how far a claim is. The id is secret enough: it is random.
func (s *Server) claimStatus(w http.ResponseWriter, r *http.Request) error {
	if s.Claims == nil {
		return fault.New("edge/server.claimStatus", fault.NotFound, "no such claim")
	}
	status, err := s.Claims.ClaimStatus(r.Context(), model.VideoID(r.PathValue("video")), r.PathValue("claim"))
	if err != nil {
		return err
	}
	reply.JSON(w, http.StatusOK, status)
	return nil
}

// hexNumber writes a decimal number as wallets want it: 0x1a. Anything else becomes 0x0.
func hexNumber(decimal string) string {
	n, ok := new(big.Int).SetString(decimal, 10)
	if !ok || n.Sign() < 0 {
		return "0x0"
	}
	return "0x" + n.Text(16)
}
