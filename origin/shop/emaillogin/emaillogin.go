// Package emaillogin makes an email address an account (docs/accounts.md, decision 119).
//
// An account is a passkey account whose key is derived from the master key and the address, so nothing has to be stored
// for it to exist (address.go). An emailed code or link proves the address (codes.go) and adds a device (devices.go).
// For a device, the origin composes a login message and signs it (login.go), which edges check like any passkey's.
//
// The key signs nothing else. Passes enter and leave an account through origin/shop/passes.
package emaillogin

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/quota"
)

// Sealer encrypts the rows, which have addresses; *crypt.Sealer implements it.
type Sealer interface {
	Seal(secret []byte, about string) []byte
	Open(sealed []byte, about string) ([]byte, error)
}

// Mailer sends codes; *mail.Outbox implements it.
type Mailer interface {
	HasRoomForCode(isCustomer bool) bool
	SendCode(mail.Code)
}

// Closings ends logins on every edge; *catalog.Catalog implements it.
type Closings interface {
	KeepClosings(ctx context.Context, closings []model.Closing) error
}

// Config configures a Service. All fields but Now are required.
type Config struct {
	DB       *kv.DB
	Key      []byte // from DeriveKey
	Secrets  Sealer
	Mail     Mailer
	Closings Closings
	Site     Site
	// IsCustomer reports whether an account or its address has a pass, or is owed one.
	IsCustomer func(Account) bool
	// PasskeyDomain is named in signatures, so that whatever refuses viewers' passkeys refuses accounts too.
	PasskeyDomain string
	Now           func() time.Time // nil for time.Now
	Log           *zap.Logger
}

// Service signs customers in by email. Safe for concurrent use.
type Service struct {
	cfg            Config
	codes, devices *kv.Bucket // both have one row for an account
	requests       chan request

	askers   quota.Counter // codes that were not used, by network address
	guessers quota.Counter // wrong codes, by network address
	logins   quota.Counter // by account

	locks [256]sync.Mutex // each guards the rows of the accounts whose wallets begin with its index
}

// New returns a Service. The caller must run it.
func New(cfg Config) (*Service, error) {
	if cfg.DB == nil || len(cfg.Key) == 0 || cfg.Secrets == nil || cfg.Mail == nil || cfg.Closings == nil || cfg.Site == nil ||
		cfg.IsCustomer == nil || cfg.Log == nil {
		return nil, fault.New("origin/shop/emaillogin.New", fault.Invalid, "a field of Config is missing")
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}

	return &Service{cfg: cfg, codes: cfg.DB.Bucket("customer_codes"), devices: cfg.DB.Bucket("customer_devices"),
		requests: make(chan request, maxRequests), askers: quota.Counter{Window: time.Hour},
		guessers: quota.Counter{Window: time.Hour}, logins: quota.Counter{Window: quota.Day}}, nil
}

// EraseWallet signs an account out, and deletes its address. Its passes stay, and a new code opens them again.
func (s *Service) EraseWallet(ctx context.Context, w model.Wallet) error {
	if _, err := s.SignOutAll(ctx, w); err != nil {
		return err
	}

	defer s.lock(w)()
	return fault.Wrap("origin/shop/emaillogin.EraseWallet", s.codes.Delete(w[:]))
}

func (s *Service) now() time.Time { return s.cfg.Now().UTC() }

func (s *Service) lock(w model.Wallet) (unlock func()) {
	s.locks[w[0]].Lock()
	return s.locks[w[0]].Unlock
}

// load leaves row as it is if the account has none.
func (s *Service) load(from *kv.Bucket, w model.Wallet, row any) error {
	const op = "origin/shop/emaillogin.load"
	sealed, err := from.Get(w[:])
	if fault.KindOf(err) == fault.NotFound {
		return nil
	}
	if err != nil {
		return fault.Wrap(op, err)
	}

	raw, err := s.cfg.Secrets.Open(sealed, w.String())
	if err != nil {
		return fault.Wrap(op, err)
	}
	return fault.As(op, fault.Corrupt, json.Unmarshal(raw, row))
}

func (s *Service) store(to *kv.Bucket, w model.Wallet, row any, ttl time.Duration) error {
	raw, err := json.Marshal(row)
	if err == nil {
		err = to.PutTTL(w[:], s.cfg.Secrets.Seal(raw, w.String()), ttl)
	}
	return fault.Wrap("origin/shop/emaillogin.store", err)
}
