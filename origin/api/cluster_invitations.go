package api

import (
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/duration"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

// NodeInvitation lets one machine join the cluster.
type NodeInvitation struct {
	ID        string         `json:"id"`
	State     string         `json:"state"` // open, used, revoked or expired
	Roles     []model.Role   `json:"roles"`
	Region    string         `json:"region,omitempty"`
	Name      model.NodeName `json:"name,omitempty"` // that the new node must have; empty for any
	CreatedAt time.Time      `json:"created_at"`
	ExpiresAt time.Time      `json:"expires_at"`
	Node      model.NodeName `json:"node,omitempty"` // that used it
	Code      string         `json:"code,omitempty"` // only in the answer to its creation
	Reusable  bool           `json:"reusable"`
	CreatedBy string         `json:"created_by,omitempty"`
	Epoch     int64          `json:"-"` // as in account.Maker
}

// Maker returns who made the invitation.
func (i NodeInvitation) Maker() account.Maker { return account.Maker{By: i.CreatedBy, Epoch: i.Epoch} }

// AdmittedNode is a node that an origin has admitted.
type AdmittedNode struct {
	Name      model.NodeName
	Roles     []model.Role
	InvitedBy string // empty if unknown
	JoinedAt  time.Time
}

// ToInviteNode returns what it takes to invite a node with these roles. An origin gets the admin token, so it takes
// as much as inviting an owner.
func ToInviteNode(roles []model.Role) account.Need {
	if slices.Contains(roles, model.OriginRole) {
		return account.ToUse(account.Owner.Scopes()...)
	}
	return account.ToUse(account.NodesWrite)
}

// joinNames writes a list with commas.
func joinNames[T ~string](names []T) string {
	out := make([]string, len(names))
	for i, n := range names {
		out[i] = string(n)
	}
	return strings.Join(out, ",")
}

func noteNodeInvitation(r *http.Request, i NodeInvitation) {
	rest.NoteDetail(r, map[string]string{"invitation": i.ID, "roles": joinNames(i.Roles), "reusable": strconv.FormatBool(i.Reusable)})
}

// NodeInvite says what a new invitation allows.
type NodeInvite struct {
	Roles  []model.Role
	Region string
	Name   model.NodeName
	TTL    time.Duration // 0 for the default
	// Reusable lets any number of machines use the code, which only transcode.
	Reusable bool
	By       string // By and Epoch are its account.Maker
	Epoch    int64
	NotAfter time.Time // when its maker expires, zero for never
}

// inviteNode answers POST /v1/node_invitations {roles, region, name, expires_in, reusable}.
func (s *Server) inviteNode(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.inviteNode"
	var in struct {
		Roles     []model.Role   `json:"roles"`
		Region    string         `json:"region"`
		Name      model.NodeName `json:"name"`
		ExpiresIn string         `json:"expires_in"` // such as 1h
		Reusable  bool           `json:"reusable"`
	}
	err := rest.ReadJSON(w, r, &in)
	if err != nil {
		return err
	}
	who, scopes := account.CallerOf(r.Context()), ToInviteNode(in.Roles).Scopes
	if slices.ContainsFunc(scopes, func(scope string) bool { return !who.May(scope) }) {
		return fault.At(op, fault.Forbidden, "/roles", "an origin holds all keys and accounts, so only an owner, or a key with all scopes, can invite one")
	}
	v := NodeInvite{Roles: in.Roles, Region: in.Region, Name: in.Name, Reusable: in.Reusable, By: who.Actor(), Epoch: who.Maker().Epoch, NotAfter: who.ExpiresAt}
	if in.ExpiresIn != "" {
		if v.TTL, err = duration.Parse(in.ExpiresIn); err != nil || v.TTL <= 0 {
			return fault.At(op, fault.Invalid, "/expires_in", "%.40q: want a duration, such as 1h", in.ExpiresIn)
		}
	}
	out, err := s.Cluster.Invite(r.Context(), v)
	if err != nil {
		return err
	}
	noteNodeInvitation(r, out)
	return rest.Send(w, http.StatusCreated, out)
}

// nodeInvitations answers GET /v1/node_invitations.
func (s *Server) nodeInvitations(w http.ResponseWriter, r *http.Request) error {
	all, err := s.Cluster.Invitations(r.Context())
	if err != nil {
		return err
	}
	return rest.ListOf(w, r, "node_invitations", all, func(i NodeInvitation) string { return i.CreatedAt.UTC().Format(time.RFC3339) + i.ID })
}

// revokeNodeInvitation answers DELETE /v1/node_invitations/{invitation}.
func (s *Server) revokeNodeInvitation(w http.ResponseWriter, r *http.Request) error {
	out, err := s.Cluster.RevokeInvitation(r.Context(), r.PathValue("invitation"))
	if err != nil {
		return err
	}
	noteNodeInvitation(r, out)
	return rest.Send(w, http.StatusOK, out)
}
