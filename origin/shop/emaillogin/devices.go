package emaillogin

import (
	"context"
	"encoding/hex"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// DeviceTime is how long a device stays signed in after its last use.
	DeviceTime = 90 * 24 * time.Hour
	// maxDevices limits those of an account. Another signs out the one that has been unused longest.
	maxDevices = 10
	// useGap is how exactly a device's last use is stored.
	useGap = time.Hour
	// A pass leaves an account only on a device that has been signed in for MoveWait, within freshTime of a code. So
	// whoever has just broken into a mailbox can watch, but cannot take the passes.
	MoveWait  = 7 * 24 * time.Hour
	freshTime = 10 * time.Minute
)

// devices is a row of the bucket customer_devices.
type devices struct {
	Email string   `json:"email"`
	All   []device `json:"devices"`
}

type device struct {
	Hash model.Hash `json:"hash"` // of its cookie
	Agent
	CreatedAt time.Time `json:"created_at"`
	UsedAt    time.Time `json:"used_at"`
	ProvenAt  time.Time `json:"proven_at"` // when it last showed a code or a link
	Logins    []login   `json:"logins,omitempty"`
}

func (d device) id() string { return hex.EncodeToString(d.Hash[:8]) }

// Device is a browser that is signed in.
type Device struct {
	ID string `json:"id"`
	Agent
	CreatedAt time.Time `json:"created_at"`
	UsedAt    time.Time `json:"used_at"`
	IsCurrent bool      `json:"current,omitempty"`
}

// Session is a request of a device that is signed in.
type Session struct {
	Account
	Devices []Device // the most recently used first
	IsFresh bool     // it has just shown a code
	// MovesFrom is when the device may begin to move passes out.
	MovesFrom time.Time

	device model.Hash
}

// Browser is where a proof comes from.
type Browser struct {
	Cookie    string // empty if it is not signed in
	UserAgent string
	Network   string
}

// ErrSignedOut is the error for a cookie that is missing or has ended.
var ErrSignedOut = fault.New("origin/shop/emaillogin", fault.Unauthorized, "this device is not signed in: ask for a code")

// Verify uses up a proof, and signs a browser in. It returns the browser's cookie, and for a link the page that was asked for.
func (s *Service) Verify(ctx context.Context, p Proof, b Browser) (cookie, next string, err error) {
	if !s.guessers.Take(b.Network, guessesPerNetwork) {
		return "", "", errTooMany
	}

	var account Account
	if p.Link != "" {
		account, next, err = s.useLink(p.Link)
	} else {
		account, err = s.useCode(p.Email, p.Code)
	}
	if err != nil {
		return "", "", err
	}
	s.guessers.Release(b.Network)
	s.askers.Release(b.Network)

	// The browser is about to lose the cookie of another account, whose logins would outlast it.
	if w, hash, isValid := readToken(b.Cookie); isValid && w != account.Wallet {
		if _, err := s.end(ctx, w, func(d device) bool { return d.Hash == hash }); err != nil {
			return "", "", err
		}
	}

	cookie, err = s.addDevice(ctx, account, b)
	return cookie, next, fault.Wrap("origin/shop/emaillogin.Verify", err)
}

// addDevice only notes the proof if the browser is one of the account's already.
func (s *Service) addDevice(ctx context.Context, a Account, b Browser) (cookie string, err error) {
	defer s.lock(a.Wallet)()
	row, err := s.devicesOf(a.Wallet)
	if err != nil {
		return "", err
	}
	row.Email = a.Email

	now := s.now()
	_, hash, _ := readToken(b.Cookie)
	if known := row.find(hash); known != nil {
		known.ProvenAt, known.UsedAt = now, now
		return b.Cookie, s.storeDevices(a.Wallet, row)
	}

	if len(row.All) >= maxDevices {
		if err := s.closeLogins(ctx, a.Wallet, row.All[maxDevices-1:]...); err != nil {
			return "", err
		}
		row.All = row.All[:maxDevices-1]
	}

	cookie, hash = newToken(a.Wallet)
	row.All = append(row.All, device{Hash: hash, Agent: agentOf(b.UserAgent), CreatedAt: now, UsedAt: now, ProvenAt: now})
	return cookie, s.storeDevices(a.Wallet, row)
}

// devicesOf returns those that have not expired, the most recently used first. It needs the account's lock.
func (s *Service) devicesOf(w model.Wallet) (row devices, err error) {
	err = s.load(s.devices, w, &row)
	row.All = slices.DeleteFunc(row.All, func(d device) bool { return s.now().Sub(d.UsedAt) >= DeviceTime })
	slices.SortStableFunc(row.All, func(a, b device) int { return b.UsedAt.Compare(a.UsedAt) })
	return row, err
}

func (s *Service) storeDevices(w model.Wallet, row devices) error {
	if len(row.All) == 0 {
		return s.devices.Delete(w[:])
	}
	return s.store(s.devices, w, row, DeviceTime)
}

func (row devices) find(hash model.Hash) *device {
	if i := slices.IndexFunc(row.All, func(d device) bool { return d.Hash == hash }); i >= 0 {
		return &row.All[i]
	}
	return nil
}

// SessionOf returns who a cookie stands for, or ErrSignedOut.
func (s *Service) SessionOf(cookie string) (Session, error) {
	w, hash, isValid := readToken(cookie)
	if !isValid {
		return Session{}, ErrSignedOut
	}

	defer s.lock(w)()
	row, err := s.devicesOf(w)
	if err != nil {
		return Session{}, err
	}
	current := row.find(hash)
	if current == nil {
		return Session{}, ErrSignedOut
	}

	if s.now().Sub(current.UsedAt) >= useGap {
		current.UsedAt = s.now()
		_ = s.storeDevices(w, row) // a full disk must not sign anybody out
	}

	out := Session{IsFresh: s.now().Sub(current.ProvenAt) < freshTime, MovesFrom: current.CreatedAt.Add(MoveWait), device: hash}
	out.Devices = row.list(hash)
	out.Account, err = s.AccountOf(row.Email)
	return out, err
}

// Devices returns those that are signed in to an account, the most recently used first. Other wallets have none.
func (s *Service) Devices(w model.Wallet) ([]Device, error) {
	defer s.lock(w)()
	row, err := s.devicesOf(w)
	return row.list(model.Hash{}), err
}

func (row devices) list(current model.Hash) (all []Device) {
	for _, d := range row.All {
		all = append(all, Device{ID: d.id(), Agent: d.Agent, CreatedAt: d.CreatedAt, UsedAt: d.UsedAt, IsCurrent: d.Hash == current})
	}
	return all
}

// CheckFresh fails unless a device has just shown a code.
func (who Session) CheckFresh() error {
	if !who.IsFresh {
		return fault.At("origin/shop/emaillogin", fault.Forbidden, "/code", "this needs a new code")
	}
	return nil
}

// CheckMove fails unless a device may move passes out of its account now.
func (s *Service) CheckMove(who Session) error {
	if s.now().Before(who.MovesFrom) {
		return fault.At("origin/shop/emaillogin", fault.Forbidden, "/device", "this device can move passes from %s",
			who.MovesFrom.Format(time.RFC3339))
	}
	return who.CheckFresh()
}

// SignOut ends a device of the session's account, by default its own, and stops what plays there.
func (s *Service) SignOut(ctx context.Context, who Session, id string) error {
	_, err := s.end(ctx, who.Wallet, func(d device) bool { return d.id() == id || (id == "" && d.Hash == who.device) })
	return err
}

// SignOutAll ends all devices of an account, and the codes and links that could add one. It returns how many there were.
func (s *Service) SignOutAll(ctx context.Context, w model.Wallet) (int, error) {
	if err := s.endEmails(w); err != nil {
		return 0, err
	}
	return s.end(ctx, w, func(device) bool { return true })
}

// endEmails also makes room for new ones, or strangers who have used up the day's could keep the owner out.
func (s *Service) endEmails(w model.Wallet) error {
	defer s.lock(w)()
	box, err := s.mailboxOf(w)
	if err != nil || len(box.Sent) == 0 {
		return err
	}

	for i, e := range box.Sent {
		box.Sent[i] = sent{At: e.At, IsUsed: true}
	}
	return s.store(s.codes, w, box, 24*time.Hour)
}

// NoteClosings ends the devices whose logins were signed out at an edge. Otherwise the next person at a shared computer
// would be signed in again with one press.
func (s *Service) NoteClosings(ctx context.Context, closings []model.Closing) error {
	for _, c := range closings {
		if !c.IsLogin() {
			continue
		}

		hasIt := func(d device) bool {
			return slices.ContainsFunc(d.Logins, func(l login) bool { return string(l.ID) == c.ID })
		}
		if _, err := s.end(ctx, c.Wallet, hasIt); err != nil {
			return err
		}
	}
	return nil
}

// end closes the logins first, so that it can be repeated after a failure.
func (s *Service) end(ctx context.Context, w model.Wallet, isMeant func(device) bool) (int, error) {
	const op = "origin/shop/emaillogin.end"
	defer s.lock(w)()
	row, err := s.devicesOf(w)
	if err != nil {
		return 0, err
	}

	ended := slices.DeleteFunc(slices.Clone(row.All), func(d device) bool { return !isMeant(d) })
	if len(ended) == 0 {
		return 0, nil
	}
	if err := s.closeLogins(ctx, w, ended...); err != nil {
		return 0, fault.Wrap(op, err)
	}

	row.All = slices.DeleteFunc(row.All, isMeant)
	return len(ended), fault.Wrap(op, s.storeDevices(w, row))
}
