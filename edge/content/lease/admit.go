package lease

import (
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/site"
	"github.com/streamgate/streamgate/internal/security/receipt"
)

// admit checks a session's own login and proof, as an origin does for a single key, and returns who
// signed in: nobody for a public video. The error is Stale if the session needs a new proof. Closed
// sessions and sign-outs end the grant itself.
func (s *Store) admit(v *model.PublicVideo, at scope, g *model.Grant, now time.Time) (who model.SignIn, err error) {
	const op = "edge/content/lease.admit"
	switch {
	case at.gate.public:
		return who, nil
	case g.Proof == nil || g.Login == "":
		return who, fault.New(op, fault.Forbidden, "the session lacks a login or a watcher's proof")
	}
	who, err = s.cfg.SignIn(g.Login, g.Wallet)
	switch {
	case err != nil:
		return who, fault.Wrap(op, err)
	case !who.Opens(v.ID), who.AtSite && !site.HasHost(v.Sites, who.Domain):
		return who, fault.New(op, fault.Forbidden, "the login does not open video %q", v.ID)
	case who.ByContract && g.Proof.Login != who.Hash.String():
		return who, fault.New(op, fault.Forbidden, "the account's contract did not confirm the login")
	}
	signer, err := s.cfg.SignerOf(*g.Proof)
	if err != nil { // such as that of a watcher that was removed
		return who, fault.At(op, fault.Stale, "/proof/signature", "%s", fault.Detail(err))
	}
	return who, receipt.CheckProof(*g.Proof, signer, g.Wallet, at.gate.digest, now)
}

// outlived reports whether a login is older than the lease's origin allows. The caller holds Store.mu.
func (l *lease) outlived(who model.SignIn, now time.Time) bool {
	return !who.Wallet.IsZero() && who.Ends.IsZero() && l.loginTTL > 0 && now.After(who.At.Add(l.loginTTL))
}

// knowsDomain reports whether no origin needs to be asked about a login's domain. An origin may accept fewer
// domains than this edge, so it is asked once about each, unless it does not answer.
func (s *Store) knowsDomain(l *lease, who model.SignIn) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return who.Wallet.IsZero() || l.domains[who.Domain] || l.warned
}

// gate is what the checks need to know about a gate.
type gate struct {
	public bool
	digest string
}

// gateOf parses a gate, and returns false if it is malformed. An allow list can be long, so the result is cached by
// the address of the JSON, which never changes.
func (s *Store) gateOf(raw json.RawMessage) (gate, bool) {
	if len(raw) == 0 {
		return gate{}, false
	}
	if g, ok := s.gates.Get(&raw[0]); ok {
		return g, true
	}
	var fields struct {
		Public bool `json:"public"`
	}
	digest, err := receipt.GateDigest(raw)
	if err != nil || json.Unmarshal(raw, &fields) != nil {
		return gate{}, false
	}
	g := gate{public: fields.Public, digest: digest}
	s.gates.Add(&raw[0], g)
	return g, true
}
