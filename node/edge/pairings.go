package edge

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/pairing"
)

// pairings implements edge/access/pairing.Store: at an origin, and during an outage in this process. When one begins or
// ends, screens find that their code has expired, and show a new one.
type pairings struct {
	contact
	origins *upstream.Client
	own     *pairing.Registry
}

func (r *role) pairings() pairings { return pairings{r.contact, r.upstream, pairing.New()} }

func (s pairings) AddPairing(ctx context.Context, p model.Pairing) error {
	if s.Outage() {
		return s.own.Add(p)
	}
	return s.origins.AddPairing(ctx, p)
}

func (s pairings) Pairing(ctx context.Context, code string, after int, network string) (model.Pairing, error) {
	if !s.Outage() {
		return s.origins.Pairing(ctx, code, after, network)
	}

	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	s.own.Await(ctx, code, after)
	return s.own.Find(code, network)
}

func (s pairings) ChangePairing(ctx context.Context, p model.Pairing) error {
	if s.Outage() {
		return s.own.Change(p)
	}
	return s.origins.ChangePairing(ctx, p)
}

// screenMessages issues the messages of pairings with the key of this process during an outage.
type screenMessages struct {
	server.Messages
	contact
	own signIn
}

func (s screenMessages) IssueForScreen(domain string, address model.Address, chain model.ChainID, video model.VideoID, code string) (signin.Challenge, error) {
	if s.Outage() {
		return s.own.IssueForScreen(domain, address, chain, video, code)
	}
	return s.Messages.IssueForScreen(domain, address, chain, video, code)
}
