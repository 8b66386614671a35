package moneygrant

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/account"
)

// pruneEvery is how often the makers of ended grants are deleted. Younger rows stay, because their grants may be about
// to take effect.
const pruneEvery = time.Hour

// maker is a row, under KIND/ID.
type maker struct {
	By string    `json:"by"`
	At time.Time `json:"at"`

	// These describe a sale that was made elsewhere, as it was read when it was offered. Its terms never change.
	Name  string `json:"name,omitempty"`
	Payee string `json:"payee,omitempty"`
}

// hashID is long enough that nobody finds another payee with the id of an owner's.
func hashID(text string) string {
	hash := sha256.Sum256([]byte(text))
	return hex.EncodeToString(hash[:12])
}

func rowOf(kind Kind, id string) []byte { return []byte(string(kind) + "/" + id) }

func (r *Registry) record(who account.Caller, kind Kind, id string, m maker) error {
	m.By, m.At = who.Actor(), time.Now().UTC()
	raw, err := json.Marshal(m)
	if err != nil {
		return err
	}

	r.writing.Lock()
	defer r.writing.Unlock()
	return fault.Wrap("origin/shop/moneygrant.record", r.makers.Put(rowOf(kind, id), raw))
}

// makersOf returns the rows of a kind, by id.
func (r *Registry) makersOf(kind Kind) (map[string]maker, error) {
	out := map[string]maker{}
	err := r.makers.Scan(rowOf(kind, ""), nil, func(key, raw []byte) (bool, error) {
		var m maker
		err := json.Unmarshal(raw, &m)
		_, id, _ := strings.Cut(string(key), "/")
		out[id] = m
		return true, fault.As("origin/shop/moneygrant.makersOf", fault.Corrupt, err)
	})
	return out, err
}

func (r *Registry) withMakers(kind Kind, grants map[string]Grant) ([]Grant, error) {
	makers, err := r.makersOf(kind)
	if err != nil {
		return nil, err
	}

	var out []Grant
	for id, g := range grants {
		m := makers[id]
		out = append(out, Grant{ID: id, Name: cmp.Or(g.Name, m.Name), Payee: cmp.Or(g.Payee, m.Payee), By: m.By, At: m.At})
	}
	return out, nil
}

// Run deletes the makers of ended grants, until ctx ends.
func (r *Registry) Run(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(pruneEvery):
		}

		if err := r.Prune(time.Now().Add(-pruneEvery)); err != nil {
			r.cfg.Log.Warn("makers of ended grants not deleted", zap.Error(err))
		}
	}
}

// Prune deletes the makers that were recorded before a time, unless their grants are in effect.
func (r *Registry) Prune(before time.Time) error {
	for _, kind := range []Kind{Sale, Royalty, OfferLink} {
		inEffect, err := r.inEffect(kind)
		if err != nil {
			return err
		}
		if err := r.keepOnly(kind, inEffect, before); err != nil {
			return err
		}
	}
	return nil
}

func (r *Registry) keepOnly(kind Kind, inEffect map[string]Grant, before time.Time) error {
	r.writing.Lock()
	defer r.writing.Unlock()
	makers, err := r.makersOf(kind)
	if err != nil {
		return err
	}

	for id, m := range makers {
		if _, isInEffect := inEffect[id]; isInEffect || m.At.After(before) {
			continue
		}
		if err := r.makers.Delete(rowOf(kind, id)); err != nil {
			return err
		}
	}
	return nil
}
