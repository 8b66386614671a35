package edgeapi

import (
	"cmp"
	"crypto/x509"
	"errors"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/site"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/origin/rest"
)

// maxWindow is the limit for the number of a key window: 2^24 windows are two years of video.
const maxWindow = 1 << 24

func noWindow() error {
	return fault.New("origin/api/edgeapi.noWindow", fault.NotFound, "no such key window")
}

// check returns nil if the session may have the key.
func (s *Server) check(req keyRequest, known *lookups) error {
	f, err := s.openFile(req, known)
	if err != nil {
		return err
	}
	return s.checkGate(req, f.gate, known)
}

// openFile returns the file that has the requested window, if the session is open and may read that file.
func (s *Server) openFile(req keyRequest, known *lookups) (file, error) {
	const op = "origin/api/edgeapi.openFile"
	switch {
	case req.Window < 0 || req.Window >= maxWindow:
		return file{}, noWindow()
	case req.Session == "" || len(req.Session) > rest.MaxID:
		return file{}, fault.At(op, fault.Invalid, "/session", "want a session id")
	}
	if err := known.checkOpen(req.Session); err != nil {
		return file{}, err
	}
	all, err := known.files(req.Video)
	if err != nil {
		return file{}, err
	}
	return fileFor(req, all)
}

// checkGate returns nil if the gate admits the session.
func (s *Server) checkGate(req keyRequest, g gate, known *lookups) error {
	const op = "origin/api/edgeapi.checkGate"
	switch {
	case g.public:
		return nil
	case req.Proof != nil && len(req.Login) > 0:
		return s.checkProofs(req, g, known, time.Now())
	}
	return fault.New(op, fault.Forbidden, "a key needs the wallet's login and a watcher's proof that the gate lets it in")
}

// checkProofs checks the two proofs that an edge cannot make itself: the login, signed by the wallet, and the
// right, signed by a watcher that read the gate in force. So a compromised edge gets only the keys that its own
// viewers may have.
func (s *Server) checkProofs(req keyRequest, g gate, known *lookups, now time.Time) error {
	const op = "origin/api/edgeapi.checkProofs"
	who, err := s.cfg.CheckLogin(model.Login(req.Login), req.Wallet)
	if err != nil {
		return fault.At(op, fault.Forbidden, "/login", "%s", fault.Detail(err))
	}
	if !who.Opens(req.Video) {
		return fault.At(op, fault.Forbidden, "/login", "the login is restricted to the video %q", who.Video)
	}
	if who.AtSite {
		if sites, err := known.sites(req.Video); err != nil || !site.HasHost(sites, who.Domain) {
			return cmp.Or(err, fault.At(op, fault.Forbidden, "/login", "the login is for pages of %s, which may not show this video", who.Domain))
		}
	}
	if known.signedOut[who.ID()] {
		return fault.At(op, fault.Unauthorized, "/login", "this login was signed out: sign in again")
	}
	signer, err := s.cfg.SignerOf(*req.Proof)
	var replaced x509.UnknownAuthorityError
	if fault.KindOf(err) == fault.Forbidden || errors.As(err, &replaced) { // the watcher or its CA was removed: the edge asks another one
		return fault.At(op, fault.Stale, "/proof/signature", "%s", fault.Detail(err))
	}
	if err != nil {
		return fault.At(op, fault.Forbidden, "/proof/signature", "%s", fault.Detail(err))
	}
	if err := receipt.CheckProof(*req.Proof, signer, req.Wallet, g.digest, now); err != nil {
		return fault.Wrap(op, err)
	}
	if who.ByContract && req.Proof.Login != who.Hash.String() {
		return fault.At(op, fault.Forbidden, "/proof/login", "the contract of %s did not confirm this login", req.Wallet)
	}
	return nil
}
