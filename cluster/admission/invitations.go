package admission

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	secretBytes = 20 // 160 bits
	idBytes     = 5

	// Lifetimes of invitations.
	defaultTTL = time.Hour
	minTTL     = time.Minute
	maxTTL     = 30 * 24 * time.Hour
	// maxReusableTTL is for codes that new machines use all year round.
	maxReusableTTL = 365 * 24 * time.Hour
)

// Invitation lets one machine join. The registry knows only a hash of its secret.
type Invitation struct {
	ID         string         `json:"id"`
	SecretHash []byte         `json:"secret_sha256"`
	Roles      []model.Role   `json:"roles"`
	Region     string         `json:"region,omitempty"` // empty if the machine may choose it
	Name       model.NodeName `json:"name,omitempty"`   // empty if the machine may choose it
	CreatedAt  time.Time      `json:"created_at"`
	ExpiresAt  time.Time      `json:"expires_at"`
	Revoked    bool           `json:"revoked,omitempty"`
	// Reusable lets any number of workers or edges join.
	Reusable bool `json:"reusable,omitempty"`
	// By and Epoch identify its maker for Config.Backed. Older stored invitations have neither.
	By    string `json:"created_by,omitempty"`
	Epoch int64  `json:"maker_epoch,omitempty"`

	Used Claim          `json:"used"`           // never set if it is reusable
	Node model.NodeName `json:"node,omitempty"` // that used it
}

// State says whether an invitation can be used: open, used, revoked or expired.
func (i Invitation) State(now time.Time) string {
	switch {
	case i.Used.At != 0:
		return "used"
	case i.Revoked:
		return "revoked"
	case !now.Before(i.ExpiresAt):
		return "expired"
	}
	return "open"
}

func (i Invitation) open(now time.Time) bool { return i.State(now) == "open" }

func (i Invitation) merge(o Invitation) Invitation {
	if i.ID == "" {
		return o
	}
	revoked := i.Revoked || o.Revoked
	if first(i.Used, o.Used) != i.Used || i.Used == o.Used && o.Node > i.Node {
		i.Used, i.Node = o.Used, o.Node
	}
	i.Revoked = revoked
	if i.By == "" { // an older stored copy may lack the maker
		i.By, i.Epoch = o.By, o.Epoch
	}
	return i
}

// Invite says what a new invitation allows. Empty fields are left to the machine that joins.
type Invite struct {
	Roles  []model.Role
	Region string
	Name   model.NodeName
	TTL    time.Duration // 0 for an hour
	// Reusable makes a code for any number of workers or edges, the roles that autoscalers add.
	Reusable bool
	By       string // as in Invitation
	Epoch    int64
	NotAfter time.Time // when its maker expires, zero for never
}

func (v *Invite) check() error {
	const op = "cluster/admission.Invite"
	if len(v.Roles) == 0 {
		return fault.At(op, fault.Invalid, "roles", "missing, want for example edge")
	}
	for _, r := range v.Roles {
		if !slices.Contains(model.Roles(), r) {
			return fault.At(op, fault.Invalid, "roles", "%q is not one of %s", r, model.RoleNames())
		}
	}
	if slices.Contains(v.Roles, model.WorkerRole) && slices.Contains(v.Roles, model.OriginRole) {
		return fault.At(op, fault.Invalid, "roles", "an origin transcodes without the role worker: leave it out")
	}
	slices.Sort(v.Roles)
	v.Roles = slices.Compact(v.Roles)
	if v.Name != "" && !model.ValidNodeName(v.Name) {
		return fault.At(op, fault.Invalid, "name", "%.80q: want 1 to 63 characters of a-z, 0-9 and -, such as edge-1", v.Name)
	}
	if len(v.Region) > maxRegion {
		return fault.At(op, fault.Invalid, "region", "%d characters, limit %d", len(v.Region), maxRegion)
	}
	if v.TTL == 0 {
		v.TTL = defaultTTL
	}
	longest := maxTTL
	if v.Reusable {
		longest = maxReusableTTL
		if !model.OnlyTranscodes(v.Roles) && !onlyEdge(v.Roles) {
			return fault.At(op, fault.Invalid, "reusable", "only codes for the single role worker or edge can be reusable, because other nodes decide who may watch or where viewers go")
		}
		if v.Name != "" {
			return fault.At(op, fault.Invalid, "name", "several machines will use the code, so they choose their names")
		}
	}
	if v.TTL < minTTL || v.TTL > longest {
		return fault.At(op, fault.Invalid, "ttl", "%v: want %v to %v", v.TTL, minTTL, longest)
	}
	return nil
}

// newInvitation makes an invitation and its secret.
func newInvitation(v Invite, now time.Time) (Invitation, []byte) {
	random := make([]byte, idBytes+secretBytes)
	_, _ = rand.Read(random) // never fails
	secret := random[idBytes:]
	hash := sha256.Sum256(secret)
	now = now.UTC().Truncate(time.Second)
	expires := now.Add(v.TTL)
	if !v.NotAfter.IsZero() && v.NotAfter.Before(expires) {
		expires = v.NotAfter
	}
	return Invitation{ID: hex.EncodeToString(random[:idBytes]), SecretHash: hash[:], Roles: v.Roles, Region: v.Region, Name: v.Name, Reusable: v.Reusable,
		By: v.By, Epoch: v.Epoch, CreatedAt: now, ExpiresAt: expires}, secret
}

// admits checks that a machine with this secret and key may use the invitation. The machine that
// has used it may ask again, because the answer may have been lost on the way.
func (i Invitation) admits(secret []byte, key string, now time.Time) error {
	const op = "cluster/admission.admits"
	hash := sha256.Sum256(secret)
	switch {
	case subtle.ConstantTimeCompare(hash[:], i.SecretHash) != 1:
		return errUnknownCode(op)
	case i.Revoked:
		return errRevokedCode(op)
	case i.Used.At != 0 && i.Used.Key != key && !i.Reusable:
		return fault.New(op, fault.Forbidden, "this code was already used, by %s: each machine needs its own (streamgate cluster invite)", i.Node)
	case !now.Before(i.ExpiresAt):
		return fault.New(op, fault.Forbidden, "this code expired at %s: ask for a new one (streamgate cluster invite)", i.ExpiresAt.Format(time.DateTime+" MST"))
	}
	return nil
}

func errRevokedCode(op string) error {
	return fault.New(op, fault.Forbidden, "this code was revoked: ask for a new one (streamgate cluster invite)")
}

// errUnknownCode does not say whether the id or the secret is wrong.
func errUnknownCode(op string) error {
	return fault.New(op, fault.Forbidden, "the cluster does not know this code: copy it again, or ask for a new one (streamgate cluster invite)")
}
