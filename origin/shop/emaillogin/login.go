package emaillogin

import (
	"context"
	"encoding/hex"
	"net/url"
	"regexp"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
)

const (
	// loginTime is longer than any login can last at an edge, including its renewals and its last session.
	loginTime = 31*24*time.Hour + 12*time.Hour
	// maxLogins limits those that a device remembers. Another ends the oldest, so that none escapes a sign-out.
	maxLogins = 50
	// loginsPerDay limits those of an account, because every edge remembers the ones that were ended.
	loginsPerDay = 100
)

// Site knows where viewers may sign in. A host has its port, unless that is 443.
type Site interface {
	// SharedHost returns the one in the site's links.
	SharedHost() string
	// IsEdge reports whether the operator has admitted an edge at a host.
	IsEdge(host string) bool
	// SitesOf returns the other sites that may show a video.
	SitesOf(ctx context.Context, video model.VideoID) ([]model.Site, error)
	// LoginMessage returns a new message as edges issue them, and the hash that is signed for it.
	LoginMessage(host string, w model.Wallet) (message string, hash model.Hash, err error)
}

// login is one that the origin has signed for a device.
type login struct {
	ID model.LoginID `json:"id"`
	At time.Time     `json:"at"`
}

// Destination is the page that gets a login.
type Destination struct {
	// URL is that of an edge's page. With a Video, it is the origin of a site that shows it.
	URL         string
	Video       model.VideoID
	IsConfirmed bool // the customer has seen its host
}

// Login is what POST /v1/auth/verify takes at an edge. Without a message, the customer must confirm the host first.
type Login struct {
	Host      string `json:"host"`
	Message   string `json:"message,omitempty"`
	Signature string `json:"signature,omitempty"`
}

// viewerPage matches the paths of the pages that sign in. An edge also serves files whose content others choose.
var viewerPage = regexp.MustCompile(`^/((watch|series)/[\w-]+|embed/[\w-]+/sign-in)?$`)

// SignIn signs a login for a page. The caller chooses only its host, among the known ones.
func (s *Service) SignIn(ctx context.Context, who Session, to Destination) (Login, error) {
	const op = "origin/shop/emaillogin.SignIn"
	page, err := s.checkDestination(ctx, to)
	if err != nil {
		return Login{}, err
	}

	// A compromised edge could lure customers to its own name, and collect their logins (decision 49).
	if !to.IsConfirmed && (to.Video != "" || page.Host != s.cfg.Site.SharedHost()) {
		return Login{Host: page.Host}, nil
	}
	if !s.logins.Take(who.Wallet.String(), loginsPerDay) {
		return Login{}, fault.New(op, fault.TooMany, "this account has signed in %d times today: try again tomorrow", loginsPerDay)
	}

	message, hash, err := s.cfg.Site.LoginMessage(page.Host, who.Wallet)
	if err != nil {
		return Login{}, fault.Wrap(op, err)
	}
	signed, err := who.signer.Sign(passkey.NewAssertion(s.cfg.PasskeyDomain, page.Scheme+"://"+page.Host, hash))
	if err != nil {
		return Login{}, fault.Wrap(op, err)
	}

	if err := s.recordLogin(ctx, who, model.LoginIDOf(hash[:])); err != nil {
		return Login{}, fault.Wrap(op, err)
	}
	return Login{Host: page.Host, Message: message, Signature: "0x" + hex.EncodeToString(signed.Signature())}, nil
}

// CheckReturn fails unless a URL is that of an edge's page.
func (s *Service) CheckReturn(ctx context.Context, page string) error {
	_, err := s.checkDestination(ctx, Destination{URL: page})
	return err
}

func (s *Service) checkDestination(ctx context.Context, to Destination) (*url.URL, error) {
	refusal := fault.At("origin/shop/emaillogin.SignIn", fault.Forbidden, "/return", "this page does not belong to the site")
	page, err := url.Parse(to.URL)
	if err != nil {
		return nil, refusal
	}

	if to.Video == "" {
		// Browsers and Go disagree about odd URLs, so it must be spelled in the plainest way.
		plain := url.URL{Scheme: "https", Host: page.Host, Path: page.Path, RawQuery: page.RawQuery}
		if to.URL != plain.String() || !s.cfg.Site.IsEdge(page.Host) || !viewerPage.MatchString(page.Path) {
			return nil, refusal
		}
		return page, nil
	}

	sites, err := s.cfg.Site.SitesOf(ctx, to.Video)
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return nil, err
	}
	// A message names no scheme, so a page over HTTP with an edge's name would get a login for that edge.
	if !slices.Contains(sites, model.Site(to.URL)) || s.cfg.Site.IsEdge(page.Host) {
		return nil, refusal
	}
	return page, nil
}

func (s *Service) recordLogin(ctx context.Context, who Session, id model.LoginID) error {
	defer s.lock(who.Wallet)()
	row, err := s.devicesOf(who.Wallet)
	if err != nil {
		return err
	}
	d := row.find(who.device)
	if d == nil {
		return ErrSignedOut
	}

	d.Logins = slices.DeleteFunc(d.Logins, func(l login) bool { return s.now().Sub(l.At) >= loginTime })
	if len(d.Logins) >= maxLogins {
		if err := s.closeLogins(ctx, who.Wallet, device{Logins: d.Logins[:1]}); err != nil {
			return err
		}
		d.Logins = d.Logins[1:]
	}

	d.Logins = append(d.Logins, login{ID: id, At: s.now()})
	return s.storeDevices(who.Wallet, row)
}

// closeLogins ends the logins of devices on every edge, with their sessions.
func (s *Service) closeLogins(ctx context.Context, w model.Wallet, all ...device) error {
	var closings []model.Closing
	for _, d := range all {
		for _, l := range d.Logins {
			closings = append(closings, model.Closing{ID: string(l.ID), Wallet: w, Until: l.At.Add(loginTime)})
		}
	}

	for some := range slices.Chunk(closings, model.MaxClosings) {
		if err := s.cfg.Closings.KeepClosings(ctx, some); err != nil {
			return err
		}
	}
	return nil
}
