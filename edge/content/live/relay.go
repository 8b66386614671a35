package live

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// relayLinger is how long an edge gets a show's bytes after another has last asked for a part. It is short, because
	// one late answer of the relay sends the others to its deputy.
	relayLinger = 5 * time.Second
	// warmUpTime is how long a new deputy gets the bytes. BBR remembers what the connection has carried, so a handover
	// needs no slow start, which takes a second over 150 ms.
	warmUpTime = 5 * time.Second
	// maxRelayed is the number of followed shows from which other edges' requests add none. Their parts are then fetched
	// one by one.
	maxRelayed = 256
	// handoverTime is how long a new stream lists parts from before it began.
	handoverTime = 5 * time.Second
	// partWait is how long a relay waits for a part of which another edge has heard first.
	partWait = time.Second
)

type inShowKey struct{}

// At marks a call of the cache of shows with the place of its blob. Unmarked blobs come from an origin.
func At(ctx context.Context, at upstream.InShow) context.Context {
	return context.WithValue(ctx, inShowKey{}, at)
}

// Fetch implements cache.Source for the cache of shows. A relay takes a part from its stream, and the other edges from
// their relay.
func (s *Shows) Fetch(ctx context.Context, blob model.Blob, i int, sink cache.Sink) error {
	at, isMarked := ctx.Value(inShowKey{}).(upstream.InShow)
	isRelay := at.IsPart && (upstream.IsForPeer(ctx) || !s.upstream.HasRelay(at.Show))
	if isMarked && !isRelay {
		return s.upstream.FetchInShow(ctx, at, blob, i, sink)
	}

	switch part, isSlow := s.streamed(ctx, at); {
	case isSlow: // the bytes must not delay the stream, so they take the connections of segments
		at.IsPart = false
	case part == nil || part.Data == nil:
	case copyBlock(part.Data, blob, i, sink):
		return nil
	default: // such as a part with the same number from before the origin's restart
		if err := sink.Restart(); err != nil {
			return err
		}
	}
	return s.upstream.FetchInShow(upstream.ForPeer(ctx), at, blob, i, sink)
}

// Relay is the cache's Open for another edge. A part makes this edge get the show's bytes for a while.
func (s *Shows) Relay(ctx context.Context, at upstream.InShow, b model.Blob) (cache.Object, error) {
	if at.IsPart && s.hasRoomFor(at.Show) {
		s.followerOf(at.Show).relayedAt.setNow()
	}

	o, _, err := s.blobs.Open(At(upstream.ForPeer(ctx), at), b)
	return o, err
}

// StandBy makes this edge follow a show as its relay's deputy, even without viewers.
func (s *Shows) StandBy(id model.VideoID) {
	if id.IsRehearsal() || !s.hasRoomFor(id) {
		return
	}

	f := s.followerOf(id)
	if !f.alertedAt.isWithin(linger) {
		f.deputySince.setNow()
	}
	f.alertedAt.setNow()
}

func (s *Shows) hasRoomFor(id model.VideoID) bool {
	_, isFollowed := s.followed.Load(id)
	return isFollowed || s.following.Load() < maxRelayed
}

// needsBytes reports whether this edge is the relay of a show, for itself or for others, or is preparing for that.
func (s *Shows) needsBytes(f *follower) bool {
	return f.relayedAt.isWithin(relayLinger) || f.deputySince.isWithin(warmUpTime) || !s.upstream.HasRelay(f.id)
}

// keepDeputy has another edge stand by while this one relays, until ctx ends.
func (s *Shows) keepDeputy(ctx context.Context, f *follower) {
	var alerted moment
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(time.Second):
		}

		// A deputy that has stood in for a moment needs none of its own.
		isSettled := f.getsBytes.Load() && !f.changedAt.isWithin(relayLinger)
		if isSettled && f.relayedAt.isWithin(time.Second) && !alerted.isWithin(linger/3) {
			alerted.setNow()
			s.upstream.AlertDeputy(ctx, f.id)
		}
	}
}

// streamed returns a part from a stream with bytes, or nil if there is none yet, or the part is too old or too late.
// isSlow says that the origin has left out its bytes because of the link.
func (s *Shows) streamed(ctx context.Context, at upstream.InShow) (part *hls.Part, isSlow bool) {
	known, _ := s.followed.Load(at.Show)
	f, _ := known.(*follower)
	if !at.IsPart || f == nil || !f.getsBytes.Load() {
		return nil, false
	}

	part = f.awaitPart(ctx, at)
	return part, part != nil && part.Blob != nil && !f.changedAt.isWithin(handoverTime)
}

func (f *follower) awaitPart(ctx context.Context, at upstream.InShow) *hls.Part {
	ctx, cancel := context.WithTimeout(ctx, partWait)
	defer cancel()

	for {
		v := f.view.Load()
		if v.Head == nil || at.Rendition >= len(v.Parts) {
			return nil
		}
		if at.Part < v.NextID(at.Rendition) || v.Ended {
			return v.Part(at.Rendition, at.Part)
		}

		select {
		case <-v.Outdated:
		case <-ctx.Done():
			return nil
		}
	}
}

// copyBlock writes block i of a blob from the bytes of the whole, and reports whether it matches its CID.
func copyBlock(whole []byte, blob model.Blob, i int, sink cache.Sink) bool {
	if int64(len(whole)) != blob.Size {
		return false
	}

	blocks := blob.Blocks()
	for _, earlier := range blocks[:i] {
		whole = whole[earlier.Size:]
	}
	_, err := sink.Write(whole[:blocks[i].Size])
	return err == nil && sink.Prove() == nil
}
