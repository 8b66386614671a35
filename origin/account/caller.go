package account

import (
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Scopes of the API. A scope that ends in :write includes the one that ends in :read.
const (
	VideosRead   = "videos:read"
	VideosWrite  = "videos:write"
	OrdersWrite  = "orders:write"  // claim links and renewals, for a shop. VideosWrite includes it
	SessionsRead = "sessions:read" // who watches, receipts, events, statistics
	PeopleRead   = "people:read"
	PeopleWrite  = "people:write" // members, invitations, keys, webhooks
	NodesRead    = "nodes:read"
	NodesWrite   = "nodes:write"
	AuditRead    = "audit:read"
	ViewersRead  = "viewers:read"
	ViewersWrite = "viewers:write" // links with the wallets of a site's users, and their sessions

	// Upload is for sending files. VideosWrite includes it. An upload link has nothing else.
	Upload = "upload"
	// SignedIn is for routes that are open to every caller with an account or a key, but not to
	// upload links.
	SignedIn = "signed-in"
	// Owners is for routes that only owners and the admin token may use. No key can have it.
	Owners = "owners"
)

// Scopes lists the scopes that a key can have.
func Scopes() []string {
	return []string{VideosRead, VideosWrite, OrdersWrite, SessionsRead, PeopleRead, PeopleWrite, NodesRead, NodesWrite, AuditRead,
		ViewersRead, ViewersWrite}
}

// Role is what a member may do.
type Role string

// The roles.
const (
	Owner    Role = "owner"
	Editor   Role = "editor"
	Analyst  Role = "analyst"
	Operator Role = "operator"
)

// Roles lists all roles, the most powerful one first.
func Roles() []Role { return []Role{Owner, Editor, Analyst, Operator} }

// Scopes returns what members with this role may do.
func (r Role) Scopes() []string {
	switch r {
	case Owner:
		return Scopes()
	case Editor:
		return []string{VideosRead, VideosWrite, OrdersWrite, SessionsRead}
	case Analyst:
		return []string{VideosRead, SessionsRead}
	case Operator:
		return []string{VideosRead, NodesRead, NodesWrite, AuditRead}
	}
	return nil
}

// Kind is the way in which a caller proves who it is.
type Kind string

// The kinds of callers.
const (
	Admin  Kind = "admin" // the token in origin.admin_token_file
	Member Kind = "member"
	Key    Kind = "key"
	Link   Kind = "link" // an upload link
)

// Caller is who makes a request.
type Caller struct {
	Kind   Kind     `json:"kind"`
	ID     string   `json:"id,omitempty"` // empty for the admin token
	Name   string   `json:"name,omitempty"`
	Wallet string   `json:"wallet,omitempty"` // of a member who has one
	Role   Role     `json:"role,omitempty"`   // of a member
	Scopes []string `json:"scopes"`
	// Test is true for test keys. They only see videos that were made with test keys, and gates can
	// only name test chains.
	Test bool `json:"test"`
	// Site is the only site whose viewers a key may act for. Keys with the scopes viewers:* have one.
	Site model.Site `json:"site,omitempty"`
	// ExpiresAt is when a key expires, zero for never. Nothing that it makes lasts longer.
	ExpiresAt time.Time `json:"-"`
	// Passkey is the id of the one with which a member signed in, if any.
	Passkey string `json:"-"`
	// SSO is true for a member who signed in through the single sign-on provider.
	SSO bool `json:"sso,omitempty"`
	// SignedInAt is when a member's session began.
	SignedInAt time.Time `json:"-"`

	identity string    // the id of the entry behind SSO
	deadline time.Time // when a session with SSO ends
	proof    proof
	epoch    int64 // as in Maker
}

// AdminCaller is the caller with the admin token.
func AdminCaller() Caller { return Caller{Kind: Admin, Scopes: Scopes(), proof: byAdminToken} }

// May reports whether the caller may use a route with this scope. A route without a scope is only
// for the admin token.
func (c Caller) May(scope string) bool {
	switch scope {
	case "":
		return c.Kind == Admin
	case Owners:
		return c.Kind == Admin || (c.Kind == Member && c.Role == Owner)
	case SignedIn:
		return c.Kind != "" && c.Kind != Link
	case VideosRead, PeopleRead, NodesRead, ViewersRead:
		return slices.Contains(c.Scopes, scope) || slices.Contains(c.Scopes, scope[:len(scope)-len("read")]+"write")
	case Upload, OrdersWrite:
		return slices.Contains(c.Scopes, scope) || slices.Contains(c.Scopes, VideosWrite)
	}
	return slices.Contains(c.Scopes, scope)
}

// String names the caller for people, such as "Ada (editor)".
func (c Caller) String() string {
	switch c.Kind {
	case Member:
		return c.Name + " (" + string(c.Role) + ")"
	case Key:
		return "the API key " + c.Name
	case Link:
		return "an upload link"
	}
	return string(c.Kind)
}

// Actor names the caller in the audit log: "admin", "member:ID", "key:ID" or "link:ID".
func (c Caller) Actor() string {
	if c.ID == "" {
		return string(c.Kind)
	}
	return string(c.Kind) + ":" + c.ID
}

type callerKey struct{}

// WithCaller returns a context in which CallerOf returns who.
func WithCaller(ctx context.Context, who Caller) context.Context {
	return context.WithValue(ctx, callerKey{}, who)
}

// CallerOf returns who makes the request of ctx. Its zero value means nobody.
func CallerOf(ctx context.Context) Caller {
	who, _ := ctx.Value(callerKey{}).(Caller)
	return who
}
