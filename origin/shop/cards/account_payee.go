package cards

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// keyEndLength is as much of a key as Stripe's dashboard shows.
const keyEndLength = 4

const whileUnconfirmed = "checkouts are paused, because the Stripe account was revoked: an owner confirms it under People in the studio, " +
	"or with 'streamgate grant confirm', or connects another"

// Payee is the connected account as a grant.
type Payee struct {
	ID          string // each connection has its own
	Description string
	By          string // who has connected or confirmed it; release 0.5 does not store that
	Since       time.Time
	Paused      bool
}

// Payee returns false unless an account is connected.
func (s *Service) Payee() (Payee, bool) {
	a, err := s.connected()
	return Payee{ID: a.connectionID(), Description: a.describe(), By: a.By, Since: a.ConnectedAt, Paused: a.Paused}, err == nil
}

func (a account) connectionID() string {
	hash := sha256.Sum256(a.SealedKey)
	return hex.EncodeToString(hash[:8])
}

// describe adds what an owner can compare with the dashboard, because any account can have any name.
func (a account) describe() string {
	facts := slices.Compact([]string{a.Name, a.StripeID, "key ending in " + a.keyEnd})
	return strings.Join(slices.DeleteFunc(facts, func(fact string) bool { return fact == "" }), ", ")
}

func endOfKey(key string) string { return key[max(0, len(key)-keyEndLength):] }

// Pause refuses new checkouts, and has CloseWithdrawn close the open ones. Renewals and refunds continue.
func (s *Service) Pause(id string) error {
	return s.editPayee(id, func(a *account) { a.Paused = true })
}

// Confirm resumes checkouts in somebody's name.
func (s *Service) Confirm(id, by string) error {
	return s.editPayee(id, func(a *account) { a.Paused, a.By = false, by })
}

func (s *Service) editPayee(id string, edit func(*account)) error {
	a, err := s.connected()
	if err != nil || a.connectionID() != id {
		return fault.New("origin/shop/cards", fault.Conflict, "the Stripe account has just been changed: list the grants again")
	}
	return s.editAccount(a.api, edit)
}
