package membership

import (
	"bytes"
	"sync"

	"github.com/hashicorp/memberlist"
	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// MaxNoteBytes is the size limit of a note. It must fit into a packet of gossip.
	MaxNoteBytes  = 1000
	maxTopicBytes = 16
	maxNotes      = 1024 // of all nodes
	// noteRetransmits is a factor for how often a node passes a note on, as for membership itself.
	noteRetransmits = 4
)

// noteKey identifies a note: a newer one with the same key replaces it.
type noteKey struct {
	node  model.NodeName
	topic string
}

// notes has the newest note of each node on each topic.
type notes struct {
	queue *memberlist.TransmitLimitedQueue

	mu      sync.Mutex // guards the rest
	known   map[noteKey]*v1.Note
	changed chan struct{}
}

func newNotes(nodes func() int) *notes {
	return &notes{queue: &memberlist.TransmitLimitedQueue{NumNodes: nodes, RetransmitMult: noteRetransmits},
		known: map[noteKey]*v1.Note{}, changed: make(chan struct{})}
}

// Share sends a note to all nodes. It replaces this node's former note on the topic. Nodes that join
// later get it too.
func (m *Members) Share(topic string, body []byte) error {
	const op = "cluster/membership.Share"
	if len(topic) > maxTopicBytes || len(body) > MaxNoteBytes {
		return fault.New(op, fault.TooLarge, "note on %.20q has %d bytes, limit %d", topic, len(body), MaxNoteBytes)
	}
	n := &v1.Note{Node: string(m.cfg.Self.Name), Incarnation: m.cfg.Self.Incarnation, Topic: topic, Body: body, Version: 1}
	if old := m.notes.get(noteKey{m.cfg.Self.Name, topic}); old != nil && old.GetIncarnation() == n.Incarnation {
		if bytes.Equal(old.GetBody(), body) {
			return nil
		}
		n.Version = old.GetVersion() + 1
	}
	m.notes.receive(n)
	return nil
}

// Notes returns the newest notes on a topic, of nodes in the view.
func (m *Members) Notes(topic string) map[model.NodeName][]byte {
	view := m.View()
	m.notes.mu.Lock()
	defer m.notes.mu.Unlock()
	out := map[model.NodeName][]byte{}
	for k, n := range m.notes.known {
		if node, ok := view.Node(k.node); ok && k.topic == topic && node.Incarnation == n.GetIncarnation() {
			out[k.node] = n.GetBody()
		}
	}
	return out
}

// NotesChanged returns a channel that is closed when a note arrives. Call it before Notes, or you may miss
// a change in between. A node that leaves the view takes its notes with it, which only Changed tells.
func (m *Members) NotesChanged() <-chan struct{} {
	m.notes.mu.Lock()
	defer m.notes.mu.Unlock()
	return m.notes.changed
}

func (n *notes) get(k noteKey) *v1.Note {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.known[k]
}

// receive keeps a note, and passes it on, if it is new.
func (n *notes) receive(note *v1.Note) {
	key := noteKey{model.NodeName(note.GetNode()), note.GetTopic()}
	if key.node == "" || len(key.topic) > maxTopicBytes || len(note.GetBody()) > MaxNoteBytes {
		return
	}
	b, err := proto.Marshal(note)
	if err != nil {
		return // text that is not UTF-8
	}
	n.mu.Lock()
	old, known := n.known[key]
	if known && (note.GetIncarnation() < old.GetIncarnation() || note.GetIncarnation() == old.GetIncarnation() && note.GetVersion() <= old.GetVersion()) ||
		!known && len(n.known) >= maxNotes {
		n.mu.Unlock()
		return
	}
	n.known[key] = note
	close(n.changed)
	n.changed = make(chan struct{})
	n.mu.Unlock()
	n.queue.QueueBroadcast(queued{key, b})
}

// forget drops the notes of a node that left.
func (n *notes) forget(name model.NodeName) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for k := range n.known {
		if k.node == name {
			delete(n.known, k)
		}
	}
}

// all encodes every note, for a node that exchanges its whole state with this one.
func (n *notes) all() []byte {
	n.mu.Lock()
	defer n.mu.Unlock()
	out := &v1.Notes{}
	for _, note := range n.known {
		out.Notes = append(out.Notes, note)
	}
	b, err := proto.Marshal(out)
	if err != nil {
		return nil // cannot happen: receive has marshalled each of them
	}
	return b
}

// queued is a note that is being sent to other nodes.
type queued struct {
	key  noteKey
	body []byte
}

// Name implements memberlist.NamedBroadcast.
func (q queued) Name() string { return string(q.key.node) + "/" + q.key.topic }

// Invalidates implements memberlist.Broadcast.
func (q queued) Invalidates(other memberlist.Broadcast) bool {
	o, ok := other.(queued)
	return ok && o.key == q.key
}

// Message implements memberlist.Broadcast.
func (q queued) Message() []byte { return q.body }

// Finished implements memberlist.Broadcast.
func (q queued) Finished() {}

// The callbacks for notes. As in all callbacks, buffers belong to the library: decoding copies them.

func (d delegate) NotifyMsg(b []byte) {
	n := &v1.Note{}
	if proto.Unmarshal(b, n) == nil {
		d.notes.receive(n)
	}
}

func (d delegate) GetBroadcasts(overhead, limit int) [][]byte {
	return d.notes.queue.GetBroadcasts(overhead, limit)
}

func (d delegate) LocalState(bool) []byte { return d.notes.all() }

func (d delegate) MergeRemoteState(b []byte, _ bool) {
	all := &v1.Notes{}
	if proto.Unmarshal(b, all) != nil {
		return
	}
	for _, n := range all.GetNotes()[:min(len(all.GetNotes()), maxNotes)] {
		d.notes.receive(n)
	}
}
