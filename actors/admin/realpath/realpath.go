// Package realpath tries a new release with what the built-in trial video skips: the origin, its storage, and real
// viewers.
//
// An origin names samples of its catalog that it can read. A new edge must fetch them, and its viewers must fare like
// those of an old edge. A new origin must transcode a clip, and an edge must fetch that and the samples from it. What
// has a cause outside of the release fails nothing, and what could not be tried is reported as unchecked.
//
// # What a new node must do
//
// An edge must fetch the metadata and a random segment of the newest public video and the newest gated one from the
// origin, with and without its caches. Once, it also uses up a login nonce, and gets and leases a key of the public
// video, which must decrypt the segment.
//
// An origin must transcode and package a clip of one second, once. An edge must fetch its segment, and do all of the
// above. The clip is in no catalog and no bucket, and workers are not involved.
//
// Failures are ignored while the edge is full, a chain is stale, or an origin or watcher restarts.
package realpath

import (
	"context"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/model"
)

// Sample is one segment of a published video.
type Sample struct {
	Video     model.VideoID
	Rendition string
	Segment   int
	Public    bool // anybody may have its keys
}

// Errand is what an edge fetches from an origin, past its caches.
type Errand struct {
	Samples []Sample   // the facts and the ciphertext of each
	Clip    model.Blob // one block; without a CID if there is none
	Keys    bool       // also the keys of public samples, which leaves lines in the audit log
	SignIn  bool       // also use up a login nonce
}

// Edge is the part of an edge.
type Edge interface {
	Fetch(context.Context, Errand) error
	Outcomes() Outcomes
}

// Origin is the part of an origin.
type Origin interface {
	// Samples returns up to MaxSamples, none for an empty catalog. It fails if no published video can be read.
	Samples(context.Context) ([]Sample, error)
	// Transcode makes a short clip, and returns a segment that edges can fetch from then on.
	Transcode(context.Context) (model.Blob, error)
}

// MaxSamples allows for a public and a gated video.
const MaxSamples = 2

// Members is this node's view of the cluster; a *membership.Members is one.
type Members interface {
	Self() model.Node
	View() *membership.View
}

// Asker sends a request to an actor on a node; an *ask.Asker is one.
type Asker interface {
	Ask(ctx context.Context, node model.Node, name string, m proto.Message) (proto.Message, error)
}

// Node tries its own release, and helps other nodes to try theirs. Safe for concurrent use.
type Node struct {
	Members Members
	Asker   Asker
	Actor   string // passes requests to Answer, on every node
	Edge    Edge   // nil without that role
	Origin  Origin // nil without that role
	// StorageFault describes a fault of the node's disk, database or bucket; it is empty if there is none.
	StorageFault func() string
	// Strained reports whether an outage or a crowd could explain that viewers fail.
	Strained func() bool
	// CanUndo reports whether a failure brings the previous release back. Weaker evidence is enough for that than
	// for leaving the node out of service.
	CanUndo func() bool
}
