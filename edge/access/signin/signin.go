// Package signin signs viewers in with their wallets (EIP-4361) and recognizes them afterwards,
// by bearer token or cookie.
package signin

import (
	"context"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/overload"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/net/domain"
	"github.com/streamgate/streamgate/internal/net/fairshare"
	"github.com/streamgate/streamgate/internal/security/passkey"
)

// maxSignOuts limits the logins that one request ends. A browser has one for all videos, and one for
// each video that a phone opened there.
const maxSignOuts = 16

// Config configures a Service. All fields but More, Origins, Site and Longest are required.
type Config struct {
	Domains  []string        // authorities that a message may name, or patterns such as *.example.org
	More     func() []string // further authorities, which may change; nil for none
	Origins  []string        // other sites whose pages may use the cookie
	Messages Messages
	Nonces   Nonces
	Vouchers Vouchers
	Sessions Sessions
	Tokens   *Tokens
	// Site returns the host of the customer's site whose page makes a request, if the site may sign
	// viewers in, and "" for all other pages.
	Site func(*http.Request) string
	// Longest returns how long after the wallet signed a login may end, if it is renewed while the
	// viewer watches. Nil or 0 for no renewals.
	Longest func() time.Duration
	// Pending reports whether no origin has the end of a login yet, and OtherEdges where the client can repeat it. Both may
	// be nil.
	Pending    func(login string) bool
	OtherEdges func(*http.Request) []string
	// Standalone signs viewers in during an outage of the origins. It may be nil.
	Standalone *Standalone
	Limits     *overload.AddressLimits
	Metrics    *Metrics
	Log        *zap.Logger
}

// Service signs viewers in and out. Safe for concurrent use.
type Service struct {
	Config
	sites *http.CrossOriginProtection
}

// New returns a Service. It fails if an origin is malformed.
func New(cfg Config) (*Service, error) {
	sites, err := trustedSites(cfg.Origins)
	if cfg.Site == nil {
		cfg.Site = func(*http.Request) string { return "" }
	}
	return &Service{cfg, sites}, err
}

// Metrics count attempts to sign in.
type Metrics struct{ logins *prometheus.CounterVec }

// NewMetrics registers the metrics with reg.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_edge_logins_total",
		Help: "Attempts to sign in by outcome."}, []string{"outcome"})}
	reg.MustRegister(m.logins)
	return m
}

// Nonce responds with the message to sign. Nothing is stored for it.
func (s *Service) Nonce(w http.ResponseWriter, r *http.Request) error {
	const op = "edge/access/signin.Nonce"
	var in struct {
		Address string        `json:"address"`
		ChainID model.ChainID `json:"chain_id"`
		// ContractAccount requests a message that is valid long enough for several owners to sign
		// it.
		ContractAccount bool `json:"contract_account"`
	}
	if err := reply.ReadJSON(w, r, &in); err != nil {
		return err
	}
	address, err := evm.ParseAddress(in.Address)
	if err != nil {
		return fault.At(op, fault.Invalid, "/address", "%s", fault.Detail(err))
	}
	// Wallets warn if a message names another host than that of the page.
	at := s.Site(r)
	if at == "" {
		if at = r.Host; !domain.In(at, s.Domains, s.More) {
			return fault.New(op, fault.Invalid, "host %q is not a domain of this service: use %v", at, s.Domains)
		}
	}

	messages := s.Messages
	if s.Standalone.needed(r.Context()) {
		messages = s.Standalone.Messages
	}
	challenge, err := messages.Issue(at, address, in.ChainID, in.ContractAccount)
	if err != nil {
		return fault.Wrap(op, err)
	}
	reply.JSON(w, http.StatusOK, challenge)
	return nil
}

// Verify signs in a viewer who sends a signed message.
func (s *Service) Verify(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Message   string `json:"message"`
		Signature string `json:"signature"`
		Claim     string `json:"claim"` // if it was issued with the message
	}
	site := s.Site(r)
	if site == "" {
		// Otherwise, the page of another site could sign the viewer in to a different account.
		if err := s.refuseForeignPage(r); err != nil {
			return err
		}
	}
	if err := reply.ReadJSON(w, r, &in); err != nil {
		return err
	}
	proof, token, expires, err := s.signIn(r, in.Message, in.Signature, in.Claim, site)
	if err != nil {
		s.Metrics.logins.WithLabelValues(fault.KindOf(err).String()).Inc()
		return fault.Wrap("edge/access/signin.Verify", Refuse(w, r, proof, err))
	}
	s.Metrics.logins.WithLabelValues("ok").Inc()
	s.Log.Info("viewer signed in", zap.String("wallet", proof.Address.Short()))
	if site == "" { // pages of other sites get no cookie: browsers would not keep it
		http.SetCookie(w, cookie(token, expires))
	}
	reply.JSON(w, http.StatusOK, struct {
		Token     string    `json:"token"`
		Address   string    `json:"address"`
		ExpiresAt time.Time `json:"expires_at"`
	}{token, evm.Checksum(proof.Address), expires.UTC()})
	return nil
}

// Refuse refuses a signed message. If another account signed, Refuse names it in the response and
// returns nil. Otherwise it returns err.
func Refuse(w http.ResponseWriter, r *http.Request, proof Proof, err error) error {
	if fault.KindOf(err) != fault.Unauthorized || proof.Signer == (model.Address{}) {
		return err
	}
	p := fault.ProblemOf(err)
	p.Signer = evm.Checksum(proof.Signer) // the viewer has probably switched accounts
	reply.Problem(w, r, p)
	return nil
}

// signIn verifies the signature, uses up the nonce, and issues a token, in this order. So only the
// signer can use up a nonce, and each nonce gives at most one token. A customer's site only gets
// logins that name it.
func (s *Service) signIn(r *http.Request, message, signature, claim, site string) (proof Proof, token string, expires time.Time, err error) {
	confirmed, err := s.confirm(r, message, signature, claim, site)
	proof = confirmed.Proof
	switch {
	case err != nil:
	case proof.Video != "":
		err = fault.New("edge/access/signin.signIn", fault.Unauthorized, "this message only lets another screen play a video: request one to sign in")
	case site != "" && proof.Domain != site:
		err = fault.New("edge/access/signin.signIn", fault.Unauthorized, "the message names %s, but this page is on %s: request a new one", proof.Domain, site)
	}
	if err != nil {
		return proof, "", expires, err
	}
	token, expires, err = s.Accept(r.Context(), confirmed)
	return proof, token, expires, err
}

// verify checks a message of the cluster or of this process. It also returns who uses up its nonce.
func (s *Service) verify(message, signature, claim, site string) (Proof, Nonces, error) {
	proof, err := s.Messages.Verify(message, signature, claim, site)
	switch {
	case s.Standalone == nil:
		return proof, s.Nonces, err
	case err == nil:
		return proof, atOrigins{s.Nonces, s.Standalone.Origins}, nil
	case fault.FieldOf(err) == "/message":
		proof, err = s.Standalone.Messages.Verify(message, signature, claim, site)
	}
	return proof, s.Standalone, err
}

// Confirmed is a message whose nonce is not used up yet.
type Confirmed struct {
	Proof
	nonces Nonces
}

// Confirm checks a signed message. For a contract account, it asks the account's contract. It does
// not use up the nonce.
func (s *Service) Confirm(r *http.Request, message, signature, claim string) (Confirmed, error) {
	return s.confirm(r, message, signature, claim, "")
}

func (s *Service) confirm(r *http.Request, message, signature, claim, site string) (Confirmed, error) {
	proof, nonces, err := s.verify(message, signature, claim, site)
	if err == nil {
		err = s.askContract(r, proof)
	}
	return Confirmed{proof, nonces}, err
}

// Accept uses up the nonce of a confirmed message and issues a token.
func (s *Service) Accept(ctx context.Context, c Confirmed) (token string, expires time.Time, err error) {
	err = c.nonces.Consume(ctx, c.Nonce, c.ExpiresAt)
	if fault.KindOf(err) == fault.Conflict {
		err = fault.New("edge/access/signin.Accept", fault.Unauthorized, "this message was already used: request a new nonce")
	}
	if err != nil {
		return "", expires, err
	}
	return s.issue(ctx, c.Proof)
}

// askContract asks the account's contract to confirm a signature that is by neither the account's key nor its passkey.
func (s *Service) askContract(r *http.Request, p Proof) error {
	const op = "edge/access/signin.askContract"
	if p.Voucher == nil || passkey.Signed(*p.Voucher) {
		return nil
	}

	v := *p.Voucher
	if err := s.Limits.Enter(overload.ContractLoginRequest, fairshare.Client(r.RemoteAddr)); err != nil {
		return fault.Wrap(op, err)
	}
	defer s.Limits.Leave(overload.ContractLoginRequest)
	valid, err := s.Vouchers.CheckLogin(r.Context(), v)
	switch {
	case err != nil && fault.KindOf(err) == fault.NotFound:
		return fault.New(op, fault.Unauthorized, "the signature is not from the key of %s, and contract accounts on chain %d are not supported", v.Wallet, v.Chain)
	case err != nil:
		return fault.Wrap(op, err)
	case !valid && p.OnChain:
		return fault.New(op, fault.Unauthorized, "the signature is empty, and the contract of %s on chain %d has not signed this message: its transaction must be mined first", v.Wallet, v.Chain)
	case !valid:
		return fault.New(op, fault.Unauthorized, "neither the key of %s nor its contract on chain %d confirms this signature", v.Wallet, v.Chain)
	}
	return nil
}

// IssueFor issues another token for a viewer whose proof was accepted.
func (s *Service) IssueFor(v model.Viewer) (token string, expires time.Time, err error) {
	return s.Tokens.Issue(v, time.Now())
}

// issue issues a token. If the login has a voucher, issue returns only after the voucher was
// stored for the whole cluster.
func (s *Service) issue(ctx context.Context, p Proof) (token string, expires time.Time, err error) {
	viewer := p.Viewer()
	if token, expires, err = s.Tokens.Issue(viewer, time.Now()); err != nil || p.Voucher == nil {
		return token, expires, err
	}
	return token, expires, s.Vouchers.Keep(ctx, *p.Voucher, expires)
}

// Viewer returns the viewer whom a confirmed message signs in.
func (p Proof) Viewer() model.Viewer {
	v := model.Viewer{Wallet: p.Address, Signed: p.Login, Video: p.Video}
	if p.Voucher != nil {
		v.Voucher = p.Voucher.ID()
	}
	return v
}
