package oidc

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"time"

	"golang.org/x/oauth2"

	"github.com/streamgate/streamgate/internal/fault"
)

// probeEvery is how often Run reads the discovery document of a provider that answers.
const probeEvery = 30 * time.Second

// refusal is the provider's last objection to the origin's credentials.
type refusal struct {
	secret [sha256.Size]byte // the hash of the one that was refused
	err    error
}

// Health says whether people can sign in, as far as the origin knows.
type Health struct {
	Untried bool   // the provider has not been asked yet
	Problem string // empty if there is none
}

// Run keeps Health current until ctx ends.
func (p *Provider) Run(ctx context.Context) error {
	for {
		pause := probeEvery
		if p.discover(ctx).err != nil {
			pause = discoveryLife
		}

		select {
		case <-ctx.Done():
			return nil
		case <-time.After(pause):
		}
	}
}

// Health does not wait for the provider. A refused secret counts until it is replaced or accepted.
func (p *Provider) Health() Health {
	secret, err := p.secret()

	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case err != nil:
		return Health{Problem: fault.Detail(err)}
	case p.last.err != nil:
		return Health{Problem: fault.Detail(p.last.err)}
	case p.refusal.err != nil && p.refusal.secret == sha256.Sum256([]byte(secret)):
		return Health{Problem: fault.Detail(p.refusal.err)}
	}
	return Health{Untried: p.last.at.IsZero()}
}

func (p *Provider) noteRefusal(secret string, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.refusal = refusal{secret: sha256.Sum256([]byte(secret)), err: err}
}

// Try reads the discovery document, and redeems a made-up code to learn whether the provider objects to the client's
// credentials. A provider that checks the code first never does.
func (p *Provider) Try(ctx context.Context) error {
	app, _, err := p.application(ctx)
	if err != nil {
		return err
	}

	_, err = p.exchange(ctx, app, rand.Text(), oauth2.GenerateVerifier())
	if fault.KindOf(err) == fault.Forbidden {
		return nil
	}
	return err
}
