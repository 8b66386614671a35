package passes

import (
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
	"github.com/streamgate/streamgate/internal/walletlist"
)

// Credential is what a page needs to ask for one passkey among several. The viewer's browser reports it, and it proves
// nothing. Only Key is known of a passkey that claimed with release 0.4.
type Credential struct {
	Key         passkey.Key `json:"passkey,omitzero"`
	ID          string      `json:"credential_id,omitempty"` // in base64url
	DeviceBound bool        `json:"device_bound,omitempty"`  // it cannot be synced
}

// credential returns what is known about the passkey that has an order's pass; zero if none has it.
func (o *order) credential(p *pass) Credential {
	if p == nil || !p.onPasskey() {
		return Credential{}
	}
	if i := slices.IndexFunc(o.Credentials, func(c Credential) bool { return c.Key == p.Passkey }); i >= 0 {
		return o.Credentials[i]
	}
	return Credential{Key: p.Passkey}
}

// noteCredential stores the passkey that a pass is going to. That of its holder stays too, because a move can fail.
func (o *order) noteCredential(p *pass, next Credential) {
	all := []Credential{next, o.credential(p)}
	o.Credentials = slices.DeleteFunc(all, func(c Credential) bool { return c.ID == "" })
}

// email returns the address of the order's person, which orders of release 0.4 have as their id or name.
func (o *order) email() string {
	if o.Email != "" {
		return o.Email
	}
	for _, text := range []string{o.ID, o.Name} {
		if walletlist.IsEmail(text) {
			return text
		}
	}
	return ""
}

// buyer identifies the person of an order across collections by their email address. It is zero without one: shops'
// order numbers repeat.
func (o *order) buyer() model.Hash { return buyerKey(o.email()) }

func buyerKey(email string) model.Hash {
	if email == "" {
		return model.Hash{}
	}
	// strings.ToLower makes İ an i, but in a domain it is another letter, and so another mailbox.
	return linkKey(walletlist.OrderKey(strings.ReplaceAll(email, "İ", "i\u0307")))
}

// indexBuyer notes who an order's person is, or that they were erased. was is its previous buyer. Needs s.mu.
func (s *registry) indexBuyer(l link, was model.Hash) {
	now := l.order.buyer()
	if now == was {
		return
	}
	s.buyers[was] = slices.DeleteFunc(s.buyers[was], func(other link) bool { return other == l })
	if len(s.buyers[was]) == 0 {
		delete(s.buyers, was)
	}
	if !now.IsZero() {
		s.buyers[now] = append(s.buyers[now], l)
	}
}

// earlierPasskey returns the passkey of the newest other order with the same email address; zero if there is none. It
// leaves out passkeys that are being replaced, which are lost or stolen, and stranded ones.
func (s Claims) earlierPasskey(l link) Credential {
	s.mu.Lock()
	defer s.mu.Unlock()
	others := slices.Clone(s.buyers[l.order.buyer()])
	slices.SortFunc(others, func(a, b link) int { return b.order.CreatedAt.Compare(a.order.CreatedAt) })
	lost := map[passkey.Key]bool{{}: true}
	for _, other := range others {
		if other.order.Replacing {
			lost[other.credential().Key] = true
		}
	}
	for _, other := range others {
		if c := other.credential(); !lost[c.Key] && s.domains.StrandedAt(c.Key.Account()) == "" {
			return c
		}
	}
	return Credential{}
}

// credential is zero for an email account.
func (l link) credential() Credential {
	p := l.collection.passes[l.order.Number]
	if p == nil || !l.collection.onOwnPasskey(p) {
		return Credential{}
	}
	return l.order.credential(p)
}
