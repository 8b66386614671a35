package admission

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Limits of the registry, which is small enough to be sent whole.
const (
	maxNodes       = 4096
	maxInvitations = 1024 // that are open
	// maxInvitationRecords includes used and revoked invitations, which are kept until they expire so that no origin
	// brings them back.
	maxInvitationRecords = 8192
	// maxTemporary limits the temporary nodes among them, so that the holder of a reusable code cannot fill
	// the registry.
	maxTemporary = 3000
	// keepInvitations is how long an invitation stays listed after it expired.
	keepInvitations = 7 * 24 * time.Hour
)

// Store keeps rows on the origin's disk. A *kv.Bucket is one.
type Store interface {
	Put(key, value []byte) error
	Delete(key []byte) error
	// Purge also removes the row's values from the files.
	Purge(key []byte) error
	Scan(prefix, from []byte, fn func(key, value []byte) (bool, error)) error
}

// Claim says which key used something that only one may use.
type Claim struct {
	At  int64  `json:"at_unix_millis"` // 0 while nobody has
	Key string `json:"key"`            // SHA-256 of the public key, in hex
}

// first returns the earlier claim, so that all origins agree on the winner.
func first(a, b Claim) Claim {
	if a.At == 0 || b.At != 0 && (b.At < a.At || b.At == a.At && b.Key < a.Key) {
		return b
	}
	return a
}

// Node is an admitted node.
type Node struct {
	Name    model.NodeName `json:"name"`
	Roles   []model.Role   `json:"roles"`
	Region  string         `json:"region,omitempty"`
	Claimed Claim          `json:"claimed"` // the name
	// Keys are the newest keys of the node's certificates, as in Claim.
	Keys []string `json:"keys,omitempty"`
	// Temporary nodes joined with a reusable code. They often never return, so their certificates and names
	// expire sooner.
	Temporary bool `json:"temporary,omitempty"`
	// Code is the id of the reusable invitation with which an edge joined.
	Code string `json:"code,omitempty"`
	// Term counts how often the name was given to a new machine after its node was removed.
	Term int `json:"term,omitempty"`
	// InvitedBy is the maker of the invitation with which it joined.
	InvitedBy string `json:"invited_by,omitempty"`

	IssuedAt  int64    `json:"issued_at_unix_millis"`  // the newest certificate
	ExpiresAt int64    `json:"expires_at_unix_millis"` // the newest certificate
	Domain    string   `json:"domain,omitempty"`       // its public host, with the port unless that is 443
	Hosts     []string `json:"hosts,omitempty"`        // for which it has a public certificate
	SeenFrom  string   `json:"seen_from,omitempty"`
	// host:port at which other nodes reach it. Only origins have the first.
	PeerAddr   string `json:"peer_addr,omitempty"`
	GossipAddr string `json:"gossip_addr,omitempty"`
	// Standby has them instead until a shared origin leads.
	Standby Standby `json:"standby,omitzero"`
}

// remember notes a key as the newest one.
func (n *Node) remember(key string) {
	n.Keys = append(slices.DeleteFunc(slices.Clone(n.Keys), func(k string) bool { return k == key }), key)
	n.Keys = n.Keys[max(0, len(n.Keys)-maxKeys):]
}

func (n Node) merge(o Node) Node {
	switch {
	case n.Name == "" || o.Term > n.Term:
		return o
	case n.Term > o.Term:
		return n
	case n.Claimed != o.Claimed:
		if first(n.Claimed, o.Claimed) == n.Claimed {
			return n
		}
		return o
	}
	by, code := max(n.InvitedBy, o.InvitedBy), max(n.Code, o.Code) // an older stored copy may lack them
	if o.IssuedAt > n.IssuedAt {
		n = o
	}
	n.InvitedBy, n.Code = by, code
	return n
}

// Records are entries of the registry, as origins exchange them.
type Records struct {
	Nodes       []Node       `json:"nodes,omitempty"`
	Invitations []Invitation `json:"invitations,omitempty"`
	// Chains is the setting "chains" as YAML with the URLs of providers, and when it was set.
	Chains      string `json:"chains,omitempty"`
	ChainsSetAt int64  `json:"chains_set_at_unix_millis,omitempty"`
}

// Registry has the invitations and the admitted nodes. All origins have a copy: Merge is
// commutative, associative and idempotent. Safe for concurrent use.
type Registry struct {
	store   Store
	secrets Sealer

	mu          sync.Mutex // guards all below, and keeps writes in order
	nodes       map[model.NodeName]Node
	invitations map[string]Invitation
	chains      chainsRow
}

// OpenRegistry reads the registry.
func OpenRegistry(s Store, secrets Sealer) (*Registry, error) {
	var plain *chainsRow
	r := &Registry{store: s, secrets: secrets, nodes: map[model.NodeName]Node{}, invitations: map[string]Invitation{}}
	err := s.Scan(nil, nil, func(key, value []byte) (bool, error) {
		kind, name, _ := strings.Cut(string(key), "/")
		switch kind {
		case "node":
			var n Node
			err := json.Unmarshal(value, &n)
			r.nodes[model.NodeName(name)] = n
			return true, err
		case "invitation":
			var i Invitation
			err := json.Unmarshal(value, &i)
			r.invitations[name] = i
			return true, err
		case plainChainsKey:
			return true, json.Unmarshal(value, &plain)
		case chainsKey:
			return true, r.readChains(value)
		}
		return true, nil
	})
	if err == nil && plain != nil {
		err = r.sealPlainChains(*plain)
	}
	return r, fault.Wrap("cluster/admission.OpenRegistry", err)
}

// All returns the whole registry.
func (r *Registry) All() Records {
	r.mu.Lock()
	defer r.mu.Unlock()
	out := Records{Chains: r.chains.YAML, ChainsSetAt: r.chains.SetAt}
	for _, name := range slices.Sorted(maps.Keys(r.nodes)) {
		out.Nodes = append(out.Nodes, r.nodes[name])
	}
	for _, id := range slices.Sorted(maps.Keys(r.invitations)) {
		out.Invitations = append(out.Invitations, r.invitations[id])
	}
	return out
}

// Node returns an admitted node.
func (r *Registry) Node(name model.NodeName) (Node, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	n, ok := r.nodes[name]
	return n, ok
}

// temporaryWith returns the temporary node that joined with a key, for these roles. A reusable code must not give away
// the secrets of any other node.
func (r *Registry) temporaryWith(key string, roles []model.Role) (Node, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, n := range r.nodes {
		if n.Temporary && n.Claimed.Key == key && slices.Equal(n.Roles, roles) {
			return n, true
		}
	}
	return Node{}, false
}

// temporaries counts the temporary nodes.
func (r *Registry) temporaries() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	count := 0
	for _, n := range r.nodes {
		if n.Temporary {
			count++
		}
	}
	return count
}

// Invitation returns an invitation.
func (r *Registry) Invitation(id string) (Invitation, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	i, ok := r.invitations[id]
	return i, ok
}

// add stores a new invitation. Only open ones count towards maxInvitations.
func (r *Registry) add(i Invitation) error {
	all, open := r.All().Invitations, 0
	for _, other := range all {
		if other.open(i.CreatedAt) {
			open++
		}
	}
	if open >= maxInvitations {
		return fault.New("cluster/admission.add", fault.TooMany, "%d invitations are open, limit %d: revoke some, or wait until they expire", open, maxInvitations)
	}
	if len(all) >= maxInvitationRecords {
		if err := r.Prune(i.CreatedAt.Add(keepInvitations)); err != nil { // all that have expired
			return err
		}
	}
	_, err := r.Merge(Records{Invitations: []Invitation{i}})
	return err
}

// Merge adds records, and returns their merged versions when they are on disk.
func (r *Registry) Merge(in Records) (Records, error) {
	const op = "cluster/admission.Merge"
	r.mu.Lock()
	defer r.mu.Unlock()
	out := Records{}
	for _, n := range in.Nodes {
		was, known := r.nodes[n.Name]
		if n.Name == "" || !known && len(r.nodes) >= maxNodes {
			return out, fault.New(op, fault.TooLarge, "%d nodes are registered, limit %d", len(r.nodes), maxNodes)
		}
		now := was.merge(n)
		if err := r.keep("node/"+string(n.Name), was, now); err != nil {
			return out, err
		}
		r.nodes[n.Name], out.Nodes = now, append(out.Nodes, now)
	}
	for _, i := range in.Invitations {
		if time.Since(i.ExpiresAt) > keepInvitations {
			continue // another origin has not pruned it yet
		}
		was, known := r.invitations[i.ID]
		full := !known && len(r.invitations) >= maxInvitationRecords
		if full && !time.Now().Before(i.ExpiresAt) {
			continue
		}
		if i.ID == "" || full {
			return out, fault.New(op, fault.TooMany, "%d invitations, including used and revoked ones, have not expired, which is the limit: wait until some expire", len(r.invitations))
		}
		now := was.merge(i)
		if err := r.keep("invitation/"+i.ID, was, now); err != nil {
			return out, err
		}
		r.invitations[i.ID], out.Invitations = now, append(out.Invitations, now)
	}
	if err := r.mergeChains(chainsRow{in.Chains, in.ChainsSetAt}); err != nil {
		return out, fault.Wrap(op, err)
	}
	out.Chains, out.ChainsSetAt = r.chains.YAML, r.chains.SetAt
	return out, nil
}

// keep writes a row if it has changed.
func (r *Registry) keep(key string, was, now any) error {
	before, err := json.Marshal(was)
	if err != nil {
		return fault.As("cluster/admission.keep", fault.Invalid, err)
	}
	after, err := json.Marshal(now)
	if err != nil {
		return fault.As("cluster/admission.keep", fault.Invalid, err)
	}
	if string(before) == string(after) {
		return nil
	}
	return fault.Wrap("cluster/admission.keep", r.store.Put([]byte(key), after))
}

// Prune forgets invitations that expired long ago.
func (r *Registry) Prune(now time.Time) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	for id, i := range r.invitations {
		if now.Sub(i.ExpiresAt) < keepInvitations {
			continue
		}
		if err := r.store.Delete([]byte("invitation/" + id)); err != nil {
			return fault.Wrap("cluster/admission.Prune", err)
		}
		delete(r.invitations, id)
	}
	return nil
}
