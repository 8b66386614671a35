package api

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/duration"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

// maxVersion is the length limit of a version in a request.
const maxVersion = 128

// Rollouts upgrades the nodes. An id may also be "latest".
type Rollouts interface {
	// Releases asks all nodes. Those that do not answer are in the list too, with the error.
	Releases(ctx context.Context) []NodeReleases
	History() []Rollout
	Get(id string) (Rollout, error)
	// Start fails with Conflict if the cluster is not ready, and says what to do on each node.
	Start(ctx context.Context, r NewRollout) (Rollout, error)
	// Undo names the caller, by, in the rollout's reason.
	Undo(id, by string) (Rollout, error)
	Commit(id string) (Rollout, error)
	// Override calls apply, which changes a node for an operator. A rollout does not take that change back.
	Override(node model.NodeName, change NodeChange, apply func() error) error
}

// NodeChange is a change of a node that both operators and rollouts make.
type NodeChange int

// The changes.
const (
	Drained NodeChange = iota
	Undrained
	WeightSet
)

// NewRollout is a request for a rollout. Zero values stand for the defaults.
type NewRollout struct {
	Strategy string
	Version  string
	Soak     *time.Duration
	Force    bool
}

// Rollout is the upgrade of all nodes to one release. rollout.proto describes the fields.
type Rollout struct {
	ID         string         `json:"id"` // a number that counts up
	Version    string         `json:"version"`
	Strategy   string         `json:"strategy"`
	State      string         `json:"state"`
	Reason     string         `json:"reason,omitempty"`
	FailedNode model.NodeName `json:"failed_node,omitempty"`
	Soak       string         `json:"soak"`
	Origin     model.NodeName `json:"origin"`
	StartedAt  time.Time      `json:"started_at"`
	Since      time.Time      `json:"since"`
	Nodes      []RolloutNode  `json:"nodes"`
}

// RolloutNode is a node's part in a rollout.
type RolloutNode struct {
	Name            model.NodeName `json:"name"`
	Region          string         `json:"region"`
	Roles           []model.Role   `json:"roles"`
	Step            int            `json:"step"`
	State           string         `json:"state"`
	PreviousVersion string         `json:"previous_version"`
	Since           time.Time      `json:"since"`
	Reason          string         `json:"reason,omitempty"`
	Unchecked       string         `json:"unchecked,omitempty"`
}

// NodeReleases are the releases on a node's disk.
type NodeReleases struct {
	Node           model.NodeName  `json:"node"`
	Roles          []model.Role    `json:"roles"`
	StagedUpgrades bool            `json:"staged_upgrades"`
	Running        string          `json:"running"`
	Committed      string          `json:"committed"`
	Staged         []StagedRelease `json:"staged"`
	Error          string          `json:"error,omitempty"`
}

// StagedRelease is a release that a rollout can start.
type StagedRelease struct {
	Version  string    `json:"version"`
	StagedAt time.Time `json:"staged_at,omitzero"` // zero for the release that the last commit replaced
	Problem  string    `json:"problem,omitempty"`
}

// releases answers GET /v1/releases.
func (s *Server) releases(w http.ResponseWriter, r *http.Request) error {
	return rest.ListOf(w, r, "releases", s.Cluster.Rollouts().Releases(r.Context()), func(n NodeReleases) string { return string(n.Node) })
}

// rollouts answers GET /v1/rollouts, newest first.
func (s *Server) rollouts(w http.ResponseWriter, r *http.Request) error {
	descending := func(digit rune) rune { return '0' + '9' - digit }
	return rest.ListOf(w, r, "rollouts", s.Cluster.Rollouts().History(), func(o Rollout) string { return strings.Map(descending, fmt.Sprintf("%020s", o.ID)) })
}

// rollout answers GET /v1/rollouts/{rollout}.
func (s *Server) rollout(w http.ResponseWriter, r *http.Request) error {
	out, err := s.Cluster.Rollouts().Get(r.PathValue("rollout"))
	return sendRollout(w, r, http.StatusOK, out, err)
}

// startRollout answers POST /v1/rollouts {strategy, version, soak, force}.
func (s *Server) startRollout(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.startRollout"
	var in struct {
		Strategy string `json:"strategy"`
		Version  string `json:"version"`
		Soak     string `json:"soak"`
		Force    bool   `json:"force"`
	}
	raw, err := rest.ReadBody(w, r)
	if err == nil && len(raw) > 0 {
		err = textfile.Decode(raw, &in)
	}
	if err != nil {
		return err
	}
	if len(in.Version) > maxVersion {
		return fault.At(op, fault.Invalid, "/version", "has %d bytes, limit %d", len(in.Version), maxVersion)
	}
	order := NewRollout{Strategy: in.Strategy, Version: in.Version, Force: in.Force}
	if in.Soak != "" {
		soak, err := duration.Parse(in.Soak)
		if err != nil {
			return fault.At(op, fault.Invalid, "/soak", "%.40q: want a duration, such as 30s or 10m", in.Soak)
		}
		order.Soak = &soak
	}
	ctx, cancel := context.WithTimeout(r.Context(), changeTime)
	defer cancel()
	out, err := s.Cluster.Rollouts().Start(ctx, order)
	return sendRollout(w, r, http.StatusCreated, out, err)
}

// undoRollout answers POST /v1/rollouts/{rollout}:undo.
func (s *Server) undoRollout(w http.ResponseWriter, r *http.Request) error {
	out, err := s.Cluster.Rollouts().Undo(r.PathValue("rollout"), account.CallerOf(r.Context()).Actor())
	return sendRollout(w, r, http.StatusOK, out, err)
}

// commitRollout answers POST /v1/rollouts/{rollout}:commit.
func (s *Server) commitRollout(w http.ResponseWriter, r *http.Request) error {
	out, err := s.Cluster.Rollouts().Commit(r.PathValue("rollout"))
	return sendRollout(w, r, http.StatusOK, out, err)
}

// sendRollout answers with a rollout unless there is an error, and names it in the audit line.
func sendRollout(w http.ResponseWriter, r *http.Request, status int, out Rollout, err error) error {
	if err != nil {
		return err
	}
	rest.NoteDetail(r, map[string]string{"rollout": out.ID, "version": out.Version, "strategy": out.Strategy})
	return rest.Send(w, status, out)
}

// overriding wraps a handler that changes a node, so that a rollout keeps the change.
func (s *Server) overriding(change NodeChange, h rest.Handler) rest.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		return s.Cluster.Rollouts().Override(model.NodeName(r.PathValue("node")), change, func() error { return h(w, r) })
	}
}
