package admission

import (
	"crypto/sha256"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func TestInvitationEndsByItself(t *testing.T) {
	v := Invite{Roles: []model.Role{model.EdgeRole}}
	if err := v.check(); err != nil {
		t.Fatal(err)
	}
	now := time.Now()
	i, secret := newInvitation(v, now)
	if hash := sha256.Sum256(secret); len(secret) < 16 || string(hash[:]) != string(i.SecretHash) {
		t.Errorf("secret of %d bytes", len(secret))
	}
	if err := i.admits(secret, "key", now.Add(59*time.Minute)); err != nil {
		t.Error(err)
	}
	late := now.Add(time.Hour)
	if err := i.admits(secret, "key", late); fault.KindOf(err) != fault.Forbidden || !strings.Contains(err.Error(), "expired at") || i.State(late) != "expired" {
		t.Errorf("after an hour: %v, %s", err, i.State(late))
	}
}

func TestInvitationsAreMergedInAnyOrder(t *testing.T) {
	open := Invitation{ID: "1"}
	early, late, revoked := open, open, open
	early.Used, early.Node = Claim{1, "a"}, "edge-1"
	late.Used, late.Node = Claim{2, "b"}, "edge-2"
	revoked.Revoked = true
	want := early
	want.Revoked = true
	all := []Invitation{open, early, late, revoked}
	for n := range 24 { // each order
		rest, got := append([]Invitation(nil), all...), Invitation{}
		for k := len(rest); k > 0; k-- {
			got = got.merge(rest[n%k])
			rest, n = append(rest[:n%k:n%k], rest[n%k+1:]...), n/k
		}
		if got.Used != want.Used || got.Node != want.Node || !got.Revoked {
			t.Errorf("order %d: %+v", n, got)
		}
	}
}

func TestInvitationKeepsItsMakerAndDoesNotOutlastIt(t *testing.T) {
	now := time.Now()
	end := now.Add(time.Minute)
	i, _ := newInvitation(Invite{TTL: time.Hour, By: "key:k", Epoch: 7, NotAfter: end}, now)
	relayed := i // by an origin of the previous release
	relayed.By, relayed.Epoch = "", 0
	for _, got := range []Invitation{i.merge(relayed), relayed.merge(i)} {
		if got.By != "key:k" || got.Epoch != 7 || !got.ExpiresAt.Equal(end) {
			t.Errorf("%+v", got)
		}
	}
	if n := (Node{Name: "e", InvitedBy: "key:k"}).merge(Node{Name: "e", IssuedAt: 1}); n.InvitedBy != "key:k" || n.IssuedAt != 1 {
		t.Errorf("%+v", n)
	}
}

// noDisk is a Store that keeps nothing.
type noDisk struct{}

func (noDisk) Put(_, _ []byte) error                                     { return nil }
func (noDisk) Delete([]byte) error                                       { return nil }
func (noDisk) Purge([]byte) error                                        { return nil }
func (noDisk) Scan(_, _ []byte, _ func(_, _ []byte) (bool, error)) error { return nil }

func TestOnlyOpenInvitationsCountTowardsTheLimit(t *testing.T) {
	now := time.Now()
	for name, c := range map[string]struct {
		count int
		like  Invitation
		fits  bool
	}{
		"open":    {maxInvitations, Invitation{ExpiresAt: now.Add(time.Hour)}, false},
		"revoked": {maxInvitations, Invitation{ExpiresAt: now.Add(time.Hour), Revoked: true}, true},
		"expired": {maxInvitationRecords, Invitation{ExpiresAt: now.Add(-time.Hour)}, true},
	} {
		r, err := OpenRegistry(noDisk{}, nil)
		if err != nil {
			t.Fatal(err)
		}
		for n := range c.count {
			r.invitations[strconv.Itoa(n)] = c.like
		}
		i, _ := newInvitation(Invite{TTL: time.Hour}, now)
		if err := r.add(i); (err == nil) != c.fits {
			t.Errorf("%s: %v", name, err)
		}
	}
}
