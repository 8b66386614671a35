// Package preview issues the grants that let a video's team see what viewers will see, without a pass and before
// the video is published.
//
// A preview has its own video id, so it does not count towards the video's figures. The mapping to the real video
// is held in memory only: after a restart, the creator starts a new preview. A grant expires after a few minutes,
// and ends immediately when its member leaves.
package preview

import (
	"context"
	"crypto/rand"
	"encoding/base32"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
)

const (
	// TTL is how long a preview lasts.
	TTL = 10 * time.Minute
	// maxPreviews bounds the memory, and maxPerMember what one member can take of it.
	maxPreviews  = 1_000
	maxPerMember = 50
)

// Signer signs grants; a *receipt.Signer is one.
type Signer interface {
	SignPreview(id model.VideoID, w model.Wallet, g model.PreviewGrant, until time.Time) (model.Receipt, error)
}

// Closings ends logins on all edges; a *catalog.Catalog is one.
type Closings interface {
	KeepClosings(ctx context.Context, closings []model.Closing) error
}

// Previews has the previews of this origin. Safe for concurrent use.
type Previews struct {
	signer   Signer
	closings Closings

	mu  sync.Mutex // guards all
	all map[model.VideoID]model.Receipt
}

// New makes an empty set of previews.
func New(s Signer, c Closings) *Previews {
	return &Previews{signer: s, closings: c, all: map[model.VideoID]model.Receipt{}}
}

// Make signs the grant of a new preview.
func (p *Previews) Make(g model.PreviewGrant) (model.Receipt, error) {
	const op = "origin/access/preview.Make"
	var random [16]byte
	var wallet model.Wallet
	_, _ = rand.Read(random[:]) // never returns an error
	_, _ = rand.Read(wallet[:]) // nobody has its key, and it holds nothing
	id := model.PreviewID(strings.ToLower(base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(random[:])))
	r, err := p.signer.SignPreview(id, wallet, g, time.Now().Add(TTL))
	if err != nil {
		return r, fault.Wrap(op, err)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.forgetOld()
	mine := 0
	for _, r := range p.all {
		if r.Preview.Member == g.Member {
			mine++
		}
	}
	if mine >= maxPerMember || len(p.all) >= maxPreviews {
		return r, fault.New(op, fault.TooMany, "too many previews are open: try again in %v", TTL)
	}
	p.all[id] = r
	return r, nil
}

// forgetOld removes previews that are over. Needs mu.
func (p *Previews) forgetOld() {
	now := time.Now()
	for id, r := range p.all {
		if !now.Before(r.GoodUntil) {
			delete(p.all, id)
		}
	}
}

// Video returns the video that a preview shows, NotFound if it is over.
func (p *Previews) Video(id model.VideoID) (model.VideoID, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	r, ok := p.all[id]
	if !ok || !time.Now().Before(r.GoodUntil) {
		return "", fault.New("origin/access/preview.Video", fault.NotFound, "this preview has expired: start a new one")
	}
	return r.Preview.Video, nil
}

// End ends the previews of members who are gone, on every edge.
func (p *Previews) End(ctx context.Context, gone func(member string) bool) error {
	var over []model.Closing
	p.mu.Lock()
	for id, r := range p.all {
		if gone(r.Preview.Member) {
			over = append(over, model.Closing{ID: string(receipt.PreviewLogin(r)), Wallet: r.Wallet, Until: r.GoodUntil.Add(time.Hour)})
			delete(p.all, id)
		}
	}
	p.mu.Unlock()
	for some := range slices.Chunk(over, model.MaxClosings) {
		if err := p.closings.KeepClosings(ctx, some); err != nil {
			return fault.Wrap("origin/access/preview.End", err)
		}
	}
	return nil
}
