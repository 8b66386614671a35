package api

import (
	"context"
	"encoding/json"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
)

// NodeFacts is a node of the cluster with its own report.
type NodeFacts struct {
	model.Node
	Status *model.NodeStatus `json:"status"`          // null if the node did not answer
	Error  string            `json:"error,omitempty"` // why there is no status
	// Steering is what the cluster thinks of an edge, nil for other nodes.
	Steering *model.EdgeSteering `json:"steering,omitempty"`
	// AwaySince is when a known node left the cluster, nil for a node that is in it.
	AwaySince *time.Time `json:"away_since,omitempty"`
	// Outdated says that a node is away because its release is refused. Error tells API clients so.
	Outdated bool `json:"-"`
	// Place is where the node is, nil if that is unknown.
	Place *Location `json:"place,omitempty"`
	// TrialStage is empty for a worker, and for a node that is away.
	TrialStage model.TrialStage `json:"trial,omitempty"`
	Orders     *NodeOrders      `json:"orders,omitempty"`
	Drain      *DrainProgress   `json:"drain,omitempty"` // nil unless the node is draining
	// ClockOffset is how far the node's clock is ahead of this origin's.
	ClockOffset time.Duration `json:"clock_offset_ns,omitempty"`
	// Watching is how many of the viewers of GET /v1/activity are at this edge.
	Watching int `json:"watching,omitempty"`
	// Standby says that the node is a shared origin that does not lead.
	Standby bool `json:"standby,omitempty"`
}

// NodeOrders are the orders that the cluster holds for a node.
type NodeOrders struct {
	Drain  bool `json:"drain"`
	Weight *int `json:"weight,omitempty"` // that the node has not received yet
}

// DrainProgress says whether the viewers of a draining node have left.
type DrainProgress struct {
	Players int    `json:"players"` // that have made a request in the last ten seconds
	Done    bool   `json:"done"`    // waiting longer would help no viewer
	Reason  string `json:"reason"`  // why it is done, or what it waits for
}

// Location is a position on Earth, in degrees.
type Location struct {
	Latitude  float64 `json:"latitude"`
	Longitude float64 `json:"longitude"`
}

// MarshalJSON writes empty lists as [].
func (n NodeFacts) MarshalJSON() ([]byte, error) {
	type fields NodeFacts // without methods
	n.Roles, n.Chains = rest.Listed(n.Roles), rest.Listed(n.Chains)
	if n.Status != nil {
		status := *n.Status
		status.Chains = rest.Listed(status.Chains)
		n.Status = &status
	}
	return json.Marshal(fields(n))
}

// nodes answers GET /v1/nodes.
func (s *Server) nodes(w http.ResponseWriter, r *http.Request) error {
	all, err := s.Cluster.Nodes(r.Context())
	if err != nil {
		return err
	}

	var running []model.Node
	for i, n := range all {
		all[i].Watching = s.Activity.WatchingAt(n.Name)
		if n.AwaySince == nil {
			running = append(running, n.Node)
		}
	}

	_, err = s.Cluster.Invitations(r.Context())
	canInvite := err == nil || fault.KindOf(err) != fault.Unsupported
	about := map[string]any{"can_invite": canInvite, "region_losses": model.RegionLosses(running)}
	return rest.ListWith(w, r, "nodes", all, func(n NodeFacts) string { return string(n.Name) }, about)
}

// node answers GET /v1/nodes/{node}.
func (s *Server) node(w http.ResponseWriter, r *http.Request) error {
	n, err := s.Cluster.Node(r.Context(), model.NodeName(r.PathValue("node")))
	if err != nil {
		return err
	}
	n.Watching = s.Activity.WatchingAt(n.Name)
	return rest.Send(w, http.StatusOK, n)
}

// drain answers POST /v1/nodes/{node}:drain and :undrain.
func (s *Server) drain(on bool) rest.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		name := model.NodeName(r.PathValue("node"))
		if err := s.Cluster.Drain(r.Context(), name, on); err != nil {
			return err
		}
		return s.node(w, r)
	}
}

// replaceCertificate answers POST /v1/nodes/{node}:replaceCertificate.
func (s *Server) replaceCertificate(w http.ResponseWriter, r *http.Request) error {
	name := model.NodeName(r.PathValue("node"))
	ctx, cancel := context.WithTimeout(r.Context(), changeTime)
	defer cancel()
	if err := s.Cluster.ReplaceCertificate(ctx, name); err != nil {
		return err
	}
	return s.node(w, r)
}

// Confirmation lists the nodes that have applied a change and those that have not.
type Confirmation struct {
	Confirmed []model.NodeName `json:"confirmed"`
	Pending   []PendingNode    `json:"pending"` // the change is sent again until they confirm it
}

// PendingNode is a node that has not confirmed a change, with the reason.
type PendingNode struct {
	Node   model.NodeName `json:"node"`
	Reason string         `json:"reason"`
}

// Removal is the state of a node's removal.
type Removal struct {
	Node      model.NodeName `json:"node"`
	RemovedAt time.Time      `json:"removed_at"`
	Confirmation
	// GossipKeyReplaced says that no node uses a gossip key that the removed node knows.
	GossipKeyReplaced bool   `json:"gossip_key_replaced"`
	GossipKeyReason   string `json:"gossip_key_reason,omitempty"` // why it is not replaced yet
	// ClusterSecret says how far the secret is replaced that signs viewers' logins and tickets.
	ClusterSecret SecretReplacement `json:"cluster_secret"`
	// CA says how far the CA is replaced that certifies nodes. Only after the removal of an origin, which
	// may have had its key.
	CA *SecretReplacement `json:"ca,omitempty"`
	// WasOrigin says that the node also knew the master key and the API's token, which only the
	// operator can replace.
	WasOrigin bool `json:"was_origin"`
	// WasWorker says that the node knew no gossip key and no secret. Nothing was replaced, and both count as safe.
	WasWorker bool `json:"was_worker,omitempty"`
	// StaleRecords are the NS and glue records of a DNS server, which the operator must delete in the parent zone.
	StaleRecords []string `json:"stale_records,omitempty"`
}

// SecretReplacement is how far a new secret of the cluster has got. Viewers stay signed in.
type SecretReplacement struct {
	// Replaced says that the old secret only counts for what was issued before.
	Replaced bool          `json:"replaced"`
	Reason   string        `json:"reason,omitempty"` // why the replacement could not start
	Pending  []PendingNode `json:"pending"`          // nodes that do not have the new secret yet
	Unsaved  []PendingNode `json:"unsaved"`          // nodes that lose it when they restart, because they cannot write their file
}

// changeTime is the time limit for a change that all nodes should confirm, including a new gossip key. It is less than
// rest.RequestTime, so that there is time to answer.
const changeTime = 25 * time.Second

// removeNode answers DELETE /v1/nodes/{node}?force=.
func (s *Server) removeNode(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.removeNode"
	force := false
	for name, values := range r.URL.Query() {
		if name != "force" {
			return fault.At(op, fault.Invalid, name, "unknown parameter")
		}
		var err error
		if force, err = strconv.ParseBool(values[0]); err != nil {
			return fault.At(op, fault.Invalid, name, "%.20q: want true or false", values[0])
		}
	}
	ctx, cancel := context.WithTimeout(r.Context(), changeTime)
	defer cancel()
	out, err := s.Cluster.RemoveNode(ctx, model.NodeName(r.PathValue("node")), force)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, out)
}
