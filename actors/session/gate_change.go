package session

import (
	"bytes"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// CatalogChanged reports that a video has a newer version in the catalog, or was removed. Its
// sessions are decided again by the new gate, or end if the video was removed. If Videos.Facts
// answers from a cache, drop the video there first.
func (s *Service) CatalogChanged(video model.VideoID, version uint64, removed bool) {
	s.gates.announce(video, version)
	es := s.index.ofVideo(video)
	for _, e := range es {
		s.send(e, videoChanged{Version: version, Removed: removed})
	}
	if !removed && len(es) > 0 {
		s.loadGate(video, version)
	}
}

// CatalogGap reports that changes of videos may have been missed. The gates of all videos with
// sessions are loaded again. Their versions may have gone back, if the origin's database has.
func (s *Service) CatalogGap() {
	s.gates.forgetVersions()
	for _, video := range s.index.watchedVideos() {
		for _, e := range s.index.ofVideo(video) {
			s.send(e, videoChangesMissed{AnyVersion: true})
		}
		s.loadGate(video, 0)
	}
}

// SitesChanged reports that a creator's list of sites for all videos has changed. It concerns only
// the sessions on such sites.
func (s *Service) SitesChanged() {
	for _, video := range s.index.watchedVideos() {
		embedded := false
		for _, e := range s.index.ofVideo(video) {
			if e.site != "" {
				s.send(e, videoChangesMissed{})
				embedded = true
			}
		}
		if embedded {
			s.loadGate(video, 0)
		}
	}
}

// GateMissed reports that an origin noticed that this edge missed a change of a video's gate. The
// gate is loaded again.
func (s *Service) GateMissed(video model.VideoID) {
	for _, e := range s.index.ofVideo(video) {
		s.send(e, videoChangesMissed{})
	}
	s.loadGate(video, 0)
}

// useGate makes a loaded gate the current one and asks a watcher for a decision.
func (s *State) useGate(now time.Time, e gateLoaded) []effect {
	if e.Version < s.newestVersion || s.hasGate && e.Version <= s.version && !s.gateInDoubt {
		return nil // outdated, or the current one
	}
	if s.hasGate && !bytes.Equal(s.raw, e.Raw) {
		s.gateChanged = true
	}
	s.gateInDoubt, s.newGate, s.offSite = false, !s.opening(), e.OffSite
	s.hasGate, s.version, s.newestVersion, s.raw, s.gate = true, e.Version, e.Version, e.Raw, e.Gate
	return append([]effect{followGate{*e.Gate}}, s.ask(now, s.right == held)...)
}

// videoChanged ends the session if the video was removed. Otherwise the session waits for the
// new gate.
func (s *State) videoChanged(now time.Time, e videoChanged) []effect {
	if e.Removed {
		return s.finish(now, model.Closed, reasonClosed, "the video was removed")
	}
	if e.Version <= s.newestVersion {
		return nil
	}
	s.newestVersion = e.Version
	s.awaitGate(now)
	return nil
}

// awaitGate drops the question under way: its answer is about the previous gate and must not
// grant. The next question follows once the gate is loaded.
func (s *State) awaitGate(now time.Time) {
	s.seq++
	s.asking = false
	s.retryAt = time.Time{}
	s.startPatience(now)
}
