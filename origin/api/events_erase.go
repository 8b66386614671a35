package api

import (
	"context"
	"crypto/sha256"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
)

const (
	// eraseTime is how long one request erases. It is below rest.RequestTime, so that the answer still arrives.
	eraseTime = 20 * time.Second
	// maxUnfinished limits the erasures that are remembered for the next call. Others start over.
	maxUnfinished = 1000
)

// walletEraser removes a wallet from its records.
type walletEraser interface {
	EraseWallet(ctx context.Context, w model.Wallet) error
}

// erasure is the progress and the result of erasing a wallet.
type erasure struct {
	Events      int `json:"deleted"`
	AuditLines  int `json:"audit_lines"`
	ViewerLinks int `json:"viewer_links"`

	audit catalog.Erasure
}

// erasures runs one erasure at a time, because two could rewrite the same row.
type erasures struct {
	mu         sync.Mutex            // held while a wallet is erased; guards unfinished
	unfinished map[[32]byte]*erasure // by the hash of the wallet
}

// anyCaseWallet reads the parameter `wallet`. It ignores the checksum: a request to erase must not fail on letter case.
func anyCaseWallet(text string) (w model.Wallet, err error) {
	if w.UnmarshalText([]byte(strings.ToLower(text))) != nil {
		return w, fault.At("origin/api.anyCaseWallet", fault.Invalid, "wallet", "%.60q: want 0x and 40 hex digits", text)
	}
	return w, nil
}

// eraseEvents answers DELETE /v1/events?wallet=. It answers 200 only when the wallet is erased from all stores.
// Neither the answer nor the audit line names the wallet.
func (s *Server) eraseEvents(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.eraseEvents"
	query := r.URL.Query()
	wallet, err := anyCaseWallet(query.Get("wallet"))
	if err != nil {
		return err
	}
	if len(query) > 1 || len(query["wallet"]) > 1 {
		return fault.At(op, fault.Invalid, "wallet", "want one wallet, and no other parameter")
	}
	if wallet.IsZero() { // stands for viewers without a login
		return rest.Send(w, http.StatusOK, erasure{})
	}
	ctx, cancel := context.WithTimeout(r.Context(), eraseTime)
	defer cancel()
	done, err := s.erasures.run(wallet, func(e *erasure) error { return s.erase(ctx, wallet, e) })
	if err != nil && ctx.Err() != nil {
		return fault.New(op, fault.Unavailable, "the erasure is not finished: repeat the request to continue it")
	}
	if err != nil {
		return err
	}
	rest.NoteDetail(r, map[string]string{"events": strconv.Itoa(done.Events), "audit_lines": strconv.Itoa(done.AuditLines), "viewer_links": strconv.Itoa(done.ViewerLinks)})
	return rest.Send(w, http.StatusOK, done)
}

// run starts or continues the erasure of a wallet.
func (all *erasures) run(w model.Wallet, step func(*erasure) error) (*erasure, error) {
	all.mu.Lock()
	defer all.mu.Unlock()
	key := sha256.Sum256(w[:])
	e := all.unfinished[key]
	if e == nil {
		e = &erasure{}
	}
	delete(all.unfinished, key)
	err := step(e)
	if err != nil {
		if all.unfinished == nil || len(all.unfinished) >= maxUnfinished {
			all.unfinished = map[[32]byte]*erasure{}
		}
		all.unfinished[key] = e
	}
	return e, err
}

// erase removes a wallet from each store. Every step can be repeated. The audit log comes last, because it takes longest.
func (s *Server) erase(ctx context.Context, w model.Wallet, e *erasure) error {
	n, err := s.Viewers.EraseWallet(ctx, w)
	if e.ViewerLinks += n; err != nil {
		return err
	}
	if err := s.eraseName(ctx, w); err != nil {
		return err
	}
	n, err = s.Events.Erase(ctx, w)
	if e.Events += n; err != nil {
		return err
	}
	if err := s.Viewings.EraseWallet(w); err != nil {
		return err
	}
	if err := s.Webhooks.EraseWallet(ctx, w); err != nil {
		return err
	}
	n, err = s.Audit.EraseWallet(ctx, w, &e.audit)
	e.AuditLines += n
	s.Activity.Erase(w) // last, so that it has counted the events that it read before they were deleted
	return err
}

// eraseName removes what a wallet's owner is called: its name, the names and ids of its orders, and its email account.
func (s *Server) eraseName(ctx context.Context, w model.Wallet) error {
	if err := s.shop.EraseWallet(ctx, w); err != nil {
		return err
	}
	return s.Labels.SetNames(map[model.Wallet]string{w: ""})
}
