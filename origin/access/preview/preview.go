// Package preview issues the grants that let a video's team see what viewers will see, without a pass and before
// the video is published.
//
// A preview has its own video id, so it does not count towards the video's figures. A grant expires after a few
// minutes. Until then it is on disk, so that it can be ended on every edge even after a restart.
package preview

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base32"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/account"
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

// Preview is an open preview, as stored.
type Preview struct {
	ID    model.VideoID `json:"id"`
	Video model.VideoID `json:"video"` // that it shows
	// Rehearsal is set if it shows a rehearsal of that video. It then never shows anything else.
	Rehearsal model.VideoID `json:"rehearsal,omitempty"`
	account.Maker
	CreatedAt time.Time `json:"created_at"`
	ExpiresAt time.Time `json:"expires_at"`
	// Login and Wallet identify its sessions.
	Login  model.LoginID `json:"login"`
	Wallet model.Wallet  `json:"wallet"`
	// Studio is the only site that may show it in a frame; empty for none.
	Studio model.Site `json:"studio,omitempty"`
}

// Previews has the previews of this origin. Safe for concurrent use.
type Previews struct {
	signer   Signer
	closings Closings
	rows     *kv.Bucket // id -> Preview

	mu  sync.Mutex // guards all
	all map[model.VideoID]Preview
}

// Open reads the previews in db.
func Open(db *kv.DB, s Signer, c Closings) (*Previews, error) {
	const op = "origin/access/preview.Open"
	p := &Previews{signer: s, closings: c, rows: db.Bucket("previews"), all: map[model.VideoID]Preview{}}
	err := p.rows.Scan(nil, nil, func(_, value []byte) (bool, error) {
		var one Preview
		if err := json.Unmarshal(value, &one); err != nil {
			return false, fault.As(op, fault.Corrupt, err)
		}
		p.all[one.ID] = one
		return true, nil
	})
	return p, fault.Wrap(op, err)
}

// Make signs the grant of a new preview, which does not outlast the caller. studio may be empty. rehearsal is the one
// that it shows, or empty for the video itself.
func (p *Previews) Make(by account.Caller, g model.PreviewGrant, studio model.Site, rehearsal model.VideoID,
) (model.Receipt, error) {
	const op = "origin/access/preview.Make"
	var random [16]byte
	var wallet model.Wallet
	_, _ = rand.Read(random[:]) // never returns an error
	_, _ = rand.Read(wallet[:]) // nobody has its key, and it holds nothing
	id := model.PreviewID(strings.ToLower(base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(random[:])))
	now := time.Now().UTC()
	r, err := p.signer.SignPreview(id, wallet, g, by.Cap(now.Add(TTL)))
	if err != nil {
		return r, fault.Wrap(op, err)
	}
	made := Preview{ID: id, Video: g.Video, Maker: by.Maker(), CreatedAt: now, ExpiresAt: r.GoodUntil, Login: receipt.PreviewLogin(r), Wallet: wallet, Studio: studio}
	made.Rehearsal = rehearsal
	raw, err := json.Marshal(made)
	if err != nil {
		return r, fault.Wrap(op, err)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.forgetOld()
	mine := 0
	for _, other := range p.all {
		if other.By == made.By {
			mine++
		}
	}
	if mine >= maxPerMember || len(p.all) >= maxPreviews {
		return r, fault.New(op, fault.TooMany, "too many previews are open: try again in %v", TTL)
	}
	if err := p.rows.PutTTL([]byte(id), raw, TTL); err != nil {
		return r, fault.Wrap(op, err)
	}
	p.all[id] = made
	return r, nil
}

// forgetOld removes previews that are over. Needs mu.
func (p *Previews) forgetOld() {
	now := time.Now()
	maps.DeleteFunc(p.all, func(_ model.VideoID, one Preview) bool { return !now.Before(one.ExpiresAt) })
}

// List returns the open previews, in no order.
func (p *Previews) List() []Preview {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.forgetOld()
	return slices.Collect(maps.Values(p.all))
}

// Get returns a preview, NotFound if it is over.
func (p *Previews) Get(id model.VideoID) (Preview, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	one, ok := p.all[id]
	if !ok || !time.Now().Before(one.ExpiresAt) {
		return Preview{}, fault.New("origin/access/preview.Get", fault.NotFound, "this preview has expired: start a new one")
	}
	return one, nil
}

// Video returns the video or the rehearsal whose keys a preview gets, NotFound if it is over.
func (p *Previews) Video(id model.VideoID) (model.VideoID, error) {
	one, err := p.Get(id)
	return cmp.Or(one.Rehearsal, one.Video), err
}

// Sites returns the sites that may show a preview in a frame.
func (p *Previews) Sites(id model.VideoID) []model.Site {
	p.mu.Lock()
	defer p.mu.Unlock()
	if studio := p.all[id].Studio; studio != "" {
		return []model.Site{studio}
	}
	return nil
}

// End ends the selected previews on every edge. Those that it fails to end stay listed for the next attempt.
func (p *Previews) End(ctx context.Context, selected func(Preview) bool) error {
	const op = "origin/access/preview.End"
	over := slices.DeleteFunc(p.List(), func(one Preview) bool { return !selected(one) })
	for batch := range slices.Chunk(over, model.MaxClosings) {
		closings := make([]model.Closing, len(batch))
		for i, one := range batch {
			closings[i] = model.Closing{ID: string(one.Login), Wallet: one.Wallet, Until: one.ExpiresAt.Add(time.Hour)}
		}
		if err := p.closings.KeepClosings(ctx, closings); err != nil {
			return fault.Wrap(op, err)
		}
		for _, one := range batch {
			if err := p.rows.Delete([]byte(one.ID)); err != nil {
				return fault.Wrap(op, err)
			}
			p.mu.Lock()
			delete(p.all, one.ID)
			p.mu.Unlock()
		}
	}
	return nil
}

// EndOf ends the previews of a video.
func (p *Previews) EndOf(ctx context.Context, video model.VideoID) error {
	return p.End(ctx, func(one Preview) bool { return one.Video == video })
}
