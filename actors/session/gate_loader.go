package session

import (
	"bytes"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/cenkalti/backoff/v7"
	lru "github.com/hashicorp/golang-lru/v2"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxAnnounced bounds the announced versions. One matters for a few seconds, while a session of the
// video may be opening.
const maxAnnounced = 4096

// wakeForGate is how long a new gate waits for a chain that rests. It is well within the time limit after a change.
const wakeForGate = time.Second

// maxParsed bounds the parsed gates, which all sessions of a video share.
const maxParsed = 1024

// gateLoader makes sure that each video has at most one goroutine that loads its gate. Safe for
// concurrent use.
type gateLoader struct {
	mu                sync.Mutex // guards wanted
	wanted            map[model.VideoID]gateRequest
	announcedVersions *lru.Cache[model.VideoID, uint64] // newest version of each video
	parsed            *lru.Cache[model.VideoID, gateLoaded]
}

// gateRequest describes the gate that a loading goroutine must deliver: of this version or a later
// one, and read after the newest call of want.
type gateRequest struct {
	version uint64
	calls   int
	since   time.Time // the changes that caused the calls were made after this moment
}

func newGateLoader() (*gateLoader, error) {
	newest, err := lru.New[model.VideoID, uint64](maxAnnounced)
	if err != nil {
		return nil, err
	}
	read, err := lru.New[model.VideoID, gateLoaded](maxParsed)
	return &gateLoader{wanted: map[model.VideoID]gateRequest{}, announcedVersions: newest, parsed: read}, err
}

func (l *gateLoader) announce(v model.VideoID, version uint64) { l.announcedVersions.Add(v, version) }

func (l *gateLoader) announced(v model.VideoID) uint64 {
	version, _ := l.announcedVersions.Get(v)
	return version
}

// forgetVersions accepts any version from now on, as long as it is read after this call.
func (l *gateLoader) forgetVersions() {
	l.announcedVersions.Purge()
	l.mu.Lock()
	defer l.mu.Unlock()
	for v, before := range l.wanted {
		l.wanted[v] = gateRequest{calls: before.calls + 1, since: before.since}
	}
}

// want asks for a version. It returns true if the caller must start a goroutine that loads it.
func (l *gateLoader) want(v model.VideoID, version uint64, since time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	before, running := l.wanted[v]
	if running && before.since.Before(since) {
		since = before.since
	}
	l.wanted[v] = gateRequest{version: max(before.version, version), calls: before.calls + 1, since: since}
	return !running
}

func (l *gateLoader) request(v model.VideoID) gateRequest {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.wanted[v]
}

// done reports whether a gate of this version fulfils the current request, and if so deletes the
// request: the goroutine must then end. Asked is the request from before the gate was read.
func (l *gateLoader) done(v model.VideoID, version uint64, asked gateRequest) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if request := l.wanted[v]; version < request.version || asked.calls < request.calls {
		return false
	}
	delete(l.wanted, v)
	return true
}

func (l *gateLoader) drop(v model.VideoID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.wanted, v)
}

// loadGate sends the gate of this version or a later one to all sessions of a video. It repeats until
// it succeeds; the sessions are suspended if that takes too long.
func (s *Service) loadGate(video model.VideoID, version uint64, since time.Time) {
	if !s.gates.want(video, version, since) {
		return
	}
	if !s.tasks.Start(func() { s.keepLoadingGate(video) }) {
		s.gates.drop(video)
	}
}

func (s *Service) keepLoadingGate(video model.VideoID) {
	pauses := backoff.ExponentialBackOff{InitialInterval: retryMin, Multiplier: 2, MaxInterval: retryMax}
	for {
		asked := s.gates.request(video)
		ctx, cancel := context.WithTimeout(s.tasks.Context(), s.cfg.Attempt)
		loaded, err := s.gateOf(ctx, video)
		if err == nil {
			s.awaitChains(ctx, loaded.Gate, 0, wakeForGate)
		}
		cancel()
		es := s.index.ofVideo(video)
		switch {
		case fault.KindOf(err) == fault.NotFound:
			s.gates.drop(video)
			for _, e := range es {
				s.send(e, videoChanged{Removed: true})
			}
			return
		case err == nil && s.gates.done(video, loaded.Version, asked):
			loaded.Since = asked.since
			for _, e := range es {
				s.send(e, loaded)
			}
			return
		case len(es) == 0:
			s.gates.drop(video)
			return
		case err != nil:
			s.log.Warn("gate not loaded", zap.String("video", string(video)), zap.Error(err))
		case loaded.Version >= asked.version && s.tasks.Context().Err() == nil:
			continue // another edit has overtaken it, which is no failure
		}
		select {
		case <-time.After(pauses.NextBackOff()):
		case <-s.tasks.Context().Done():
			return
		}
	}
}

// gateOf reads a video's gate from the catalog.
func (s *Service) gateOf(ctx context.Context, video model.VideoID) (gateLoaded, error) {
	v, err := s.ports.Videos.Facts(ctx, video)
	if err != nil {
		return gateLoaded{}, err
	}
	upcoming := v.Upcoming != nil
	if known, ok := s.gates.parsed.Get(video); ok && known.Version == v.Version && bytes.Equal(known.Raw, v.Gate) && slices.Equal(known.Sites, v.Sites) &&
		known.File == v.Manifest.Number() && known.Upcoming == upcoming {
		return known, nil
	}
	g, err := s.cfg.Gate(v.Gate)
	if err != nil {
		// The catalog has accepted this gate, so the error is ours, not the viewer's.
		return gateLoaded{}, fault.New("actors/session.gateOf", fault.Internal,
			"this edge cannot read the gate; check that its release and its chains match the origin's: %w", err)
	}
	loaded := gateLoaded{Version: v.Version, Raw: v.Gate, Gate: &g, Sites: v.Sites, File: v.Manifest.Number(), Earlier: s.earlierGates(&v),
		Upcoming: upcoming}
	s.gates.parsed.Add(video, loaded)
	return loaded, nil
}
