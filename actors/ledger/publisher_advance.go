package ledger

import (
	"context"
	"slices"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/fanout"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// Two kinds of pushes only speed up a cut-off: transfers that a provider announced, and refusals.
// They are neither numbered nor resent, because the journal's entries lead to the same result.

const (
	// announcedFeed is the feed name of announced transfers. No node publishes a feed of that name.
	announcedFeed = "announced"
	// maxAdvanceBatches bounds the batches of a feed that are decided in advance at a time.
	maxAdvanceBatches = 16
)

// forwardAnnounced sends announced transfers to the edges whose sessions they may end.
func (p *Publisher) forwardAnnounced(ctx context.Context, f Feed) {
	for {
		select {
		case <-ctx.Done():
			return
		case changes := <-f.Announced:
			for some := range slices.Chunk(changes, fanout.BatchEntries) {
				if edges := f.Affected(some); len(edges) > 0 {
					p.tell(ctx, edges, announcement(some))
				}
			}
		}
	}
}

func announcement(changes []model.OwnershipChange) *v1.FeedPush {
	b := &v1.FeedBatch{Feed: announcedFeed}
	for _, c := range changes {
		if payload, err := codec.EncodeChange(codec.Change{Ownership: &c}); err == nil {
			b.Entries = append(b.Entries, &v1.FeedEntry{Payload: payload})
		}
	}
	return &v1.FeedPush{Batch: b}
}

// ownershipChanges decodes the entries that are changes of ownership.
func ownershipChanges(entries []fanout.Entry) (changes []model.OwnershipChange) {
	for _, e := range entries {
		if c, err := codec.DecodeChange(e.Payload); err == nil && c.Ownership != nil {
			changes = append(changes, *c.Ownership)
		}
	}
	return changes
}

// sendRefusals decides in advance about changes, and sends the refusals to these edges. If too many
// batches are being decided, it skips this one: the edges ask anyway.
func (p *Publisher) sendRefusals(ctx context.Context, s *feedSource, changes []model.OwnershipChange, edges []model.NodeName) {
	select {
	case s.deciding <- struct{}{}:
		defer func() { <-s.deciding }()
	default:
		return
	}
	if refusals := s.feed.RefuseInAdvance(ctx, changes); len(refusals) > 0 {
		p.tell(ctx, edges, &v1.FeedPush{Foretold: refusals})
	}
}

// tell sends a push to those of the edges that are followers.
func (p *Publisher) tell(ctx context.Context, edges []model.NodeName, m *v1.FeedPush) {
	for _, name := range edges {
		p.mu.Lock()
		f := p.followers[name]
		p.mu.Unlock()
		if f == nil {
			continue
		}
		if err := p.asker.Tell(ctx, f.node, kit.Ledger, m); err != nil {
			p.log.Error("push not sent", zap.String("peer", string(name)), zap.Error(err))
		}
	}
}
