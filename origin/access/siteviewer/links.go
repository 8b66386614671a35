package siteviewer

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// defaultLife, minLife and maxLife are how long a link lasts.
	defaultLife = 90 * day
	minLife     = day
	maxLife     = 366 * day
	day         = 24 * time.Hour
	// maxWallets is how many wallets an account can link. Opening a session asks about each.
	maxWallets = 5
	// keepEnded exceeds the time in which a message can be signed.
	keepEnded = 32 * day
)

// Link is a wallet that a viewer has linked to an account at a customer's site.
type Link struct {
	ID        model.LoginID  `json:"id"`
	Site      model.Site     `json:"site"`
	Account   string         `json:"account"` // the site's own id of the viewer
	Wallet    model.Wallet   `json:"wallet"`
	CreatedAt time.Time      `json:"created_at"`
	ExpiresAt time.Time      `json:"expires_at"`
	By        string         `json:"created_by"`
	Login     []byte         `json:"login"` // what the wallet signed, as chain/login packs it
	Voucher   *model.Voucher `json:"voucher,omitempty"`
}

func (l Link) key() []byte {
	return append(prefixOf(l.Site, l.Account), l.ID...)
}

// prefixOf begins the keys of an account's links, or of a site's if account is empty. Neither has a zero byte.
func prefixOf(s model.Site, account string) []byte {
	p := append([]byte(s), 0)
	if account != "" {
		p = append(append(p, account...), 0)
	}
	return p
}

func walletKey(w model.Wallet, id model.LoginID) []byte { return append(w[:], id...) }

// Until returns the day on which a link ends that lasts for a time, 0 for the default.
func Until(now time.Time, life time.Duration) (time.Time, error) {
	life = cmp.Or(life, defaultLife)
	if life < minLife || life > maxLife {
		return time.Time{}, fault.At("origin/access/siteviewer.Until", fault.Invalid, "/expires_in", "%v: want 24h to %v", life, maxLife)
	}
	return now.UTC().Add(life + day - 1).Truncate(day), nil
}

// Add links the wallet that signed a message to an account of a site. The same message again returns the same
// link.
func (v *Viewers) Add(ctx context.Context, site model.Site, account, by, message, signature, claim string) (Link, error) {
	const op = "origin/access/siteviewer.Add"
	s, err := v.Messages.Verify(ctx, site.Host(), message, signature, claim)
	if err != nil {
		return Link{}, fault.Wrap(op, err)
	}
	if s.Account != account {
		return Link{}, fault.At(op, fault.Invalid, "/external_id", "the message links the account %q, not %.80q", s.Account, account)
	}
	now := v.Now().UTC().Truncate(time.Second)
	l := Link{ID: s.ID, Site: site, Account: account, Wallet: s.Wallet, CreatedAt: now, ExpiresAt: s.Until, By: by, Login: []byte(s.Login), Voucher: s.Voucher}
	err = v.DB.Update(func(t *kv.Txn) error {
		if _, err := t.Get(v.ended, []byte(l.ID)); err == nil || fault.KindOf(err) != fault.NotFound {
			return cmp.Or(err, fault.New(op, fault.Conflict, "this link was revoked: request a new message"))
		}
		raw, err := t.Get(v.links, l.key())
		if err == nil {
			return json.Unmarshal(raw, &l)
		}
		if fault.KindOf(err) != fault.NotFound {
			return err
		}
		if raw, err = json.Marshal(l); err != nil {
			return err
		}
		life := l.ExpiresAt.Sub(now)
		return cmp.Or(t.PutTTL(v.links, l.key(), raw, life), t.PutTTL(v.ids, []byte(l.ID), l.key(), life), t.PutTTL(v.wallet, walletKey(l.Wallet, l.ID), l.key(), life))
	})
	if err != nil {
		return Link{}, fault.Wrap(op, err)
	}
	return l, fault.Wrap(op, v.endOlder(ctx, l))
}

// endOlder ends earlier links of the same wallet to the account, and the oldest ones above the limit.
func (v *Viewers) endOlder(ctx context.Context, newest Link) error {
	all, err := v.Of(newest.Site, newest.Account)
	if err != nil {
		return err
	}
	others := 0
	for _, l := range all {
		if l.ID == newest.ID {
			continue
		}
		if l.Wallet != newest.Wallet {
			others++
		}
		if l.Wallet == newest.Wallet || others >= maxWallets {
			if err := v.end(ctx, l); err != nil {
				return err
			}
		}
	}
	return nil
}

// Of returns the links of an account, the newest first.
func (v *Viewers) Of(site model.Site, account string) ([]Link, error) {
	page, err := v.List(Query{Site: site, Account: account, Size: 2 * maxWallets})
	slices.SortFunc(page.Links, func(a, b Link) int { return cmp.Or(b.CreatedAt.Compare(a.CreatedAt), cmp.Compare(a.ID, b.ID)) })
	return page.Links, err
}

// Query selects links. Without a site, it selects those of all sites.
type Query struct {
	Site    model.Site
	Account string // only with a site
	Size    int
	After   string // page token
}

// Page is a part of a list. Next is the token of the following page, empty on the last.
type Page struct {
	Links []Link
	Next  string
}

// List returns links by site and account.
func (v *Viewers) List(q Query) (Page, error) {
	const op = "origin/access/siteviewer.List"
	after, err := base64.RawURLEncoding.DecodeString(q.After)
	if err != nil {
		return Page{}, fault.At(op, fault.Invalid, "page_token", "not a page token of this list")
	}
	var prefix []byte
	if q.Site != "" {
		prefix = prefixOf(q.Site, q.Account)
	}
	from := prefix
	if bytes.Compare(after, from) > 0 {
		from = after
	}
	var p Page
	now := v.Now()
	err = v.links.Scan(prefix, from, func(key, value []byte) (bool, error) {
		var l Link
		if err := json.Unmarshal(value, &l); err != nil {
			return false, fault.As(op, fault.Corrupt, err)
		}
		if bytes.Equal(key, after) || !now.Before(l.ExpiresAt) {
			return true, nil
		}
		if len(p.Links) == q.Size {
			p.Next = base64.RawURLEncoding.EncodeToString(p.Links[q.Size-1].key())
			return false, nil
		}
		p.Links = append(p.Links, l)
		return true, nil
	})
	return p, fault.Wrap(op, err)
}

// LinksOf returns the links of a wallet at all sites, as its owner sees them.
func (v *Viewers) LinksOf(w model.Wallet) ([]model.ViewerLink, error) {
	const op = "origin/access/siteviewer.LinksOf"
	var keys [][]byte
	err := v.wallet.Scan(w[:], nil, func(_, key []byte) (bool, error) {
		keys = append(keys, bytes.Clone(key))
		return len(keys) < maxOfWallet, nil
	})
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	out := []model.ViewerLink{}
	for _, k := range keys {
		l, err := v.read(k)
		if err != nil {
			if fault.KindOf(err) == fault.NotFound {
				continue // it ended meanwhile
			}
			return nil, fault.Wrap(op, err)
		}
		out = append(out, model.ViewerLink{ID: l.ID, Site: l.Site, Account: l.Account, CreatedAt: l.CreatedAt, ExpiresAt: l.ExpiresAt})
	}
	return out, nil
}

// maxOfWallet limits the list that a viewer sees.
const maxOfWallet = 200

func (v *Viewers) read(key []byte) (l Link, err error) {
	raw, err := v.links.Get(key)
	if err == nil {
		err = json.Unmarshal(raw, &l)
	}
	if err == nil && !v.Now().Before(l.ExpiresAt) {
		err = fault.New("origin/access/siteviewer.read", fault.NotFound, "the link has ended")
	}
	return l, err
}

// End ends a link and its sessions on every edge. mine reports whether the caller may; for others, the link
// does not exist.
func (v *Viewers) End(ctx context.Context, id model.LoginID, mine func(Link) bool) (Link, error) {
	const op = "origin/access/siteviewer.End"
	unknown := fault.New(op, fault.NotFound, "no link %.40q", string(id))
	key, err := v.ids.Get([]byte(id))
	var l Link
	if err == nil {
		l, err = v.read(key)
	}
	if err != nil && fault.KindOf(err) == fault.NotFound || err == nil && !mine(l) {
		return l, unknown
	}
	if err != nil {
		return l, fault.Wrap(op, err)
	}
	return l, fault.Wrap(op, v.end(ctx, l))
}

func (v *Viewers) end(ctx context.Context, l Link) error {
	// Edges end the sessions that belong to the login. This comes first: if it fails, the link is still there for
	// the next attempt.
	if err := v.Catalog.KeepClosings(ctx, []model.Closing{{ID: string(l.ID), Wallet: l.Wallet, Until: v.Now().Add(keepForSessions)}}); err != nil {
		return err
	}
	return v.DB.Update(func(t *kv.Txn) error {
		return cmp.Or(t.PutTTL(v.ended, []byte(l.ID), nil, keepEnded), t.Delete(v.links, l.key()), t.Delete(v.ids, []byte(l.ID)), t.Delete(v.wallet, walletKey(l.Wallet, l.ID)))
	})
}

// EndOf ends a link for the owner of its wallet.
func (v *Viewers) EndOf(ctx context.Context, w model.Wallet, id model.LoginID) error {
	_, err := v.End(ctx, id, func(l Link) bool { return l.Wallet == w })
	return err
}
