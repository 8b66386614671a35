package session

import (
	"bytes"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// CatalogChanged reports that a video has a newer version in the catalog, or was removed. Its
// sessions are decided again if the gate has changed, or end if the video was removed. If Videos.Facts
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
				s.send(e, videoChangesMissed{OnlySites: true})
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

// useGate makes a loaded gate the current one. It asks a watcher for a decision, unless the edit left the gate as it is.
func (s *State) useGate(now time.Time, e gateLoaded) []effect {
	if e.Version < s.newestVersion || s.hasGate && e.Version <= s.version && !s.gateInDoubt {
		return nil // outdated, or the current one
	}
	sameGate := bytes.Equal(s.raw, e.Raw)
	if s.hasGate && !sameGate {
		s.gateChanged = true
	}
	stands := s.answerStands && sameGate && s.offSite == e.OffSite
	s.answerStands, s.gateInDoubt, s.offSite = false, false, e.OffSite
	s.hasGate, s.version, s.newestVersion, s.raw, s.gate = true, e.Version, e.Version, e.Raw, e.Gate
	if stands {
		return s.keepAnswer(now)
	}
	s.newGate = !s.opening()
	s.suspendBy(now.Add(s.gatePatience())) // the new gate may allow less time
	return append([]effect{followGate{*e.Gate}}, s.ask(now, s.right == held)...)
}

// keepAnswer ends the wait for a gate that turned out to be the same, and resumes the routine rechecks.
func (s *State) keepAnswer(now time.Time) []effect {
	s.suspendAt = time.Time{}
	if s.right == held && len(s.evidence.Blocks) > 0 && now.Sub(s.asOf) >= s.recheckWithin()/2 {
		s.rechecking = true
		return s.recheck() // it fell due during the wait, or the wait cancelled it
	}
	s.scheduleRecheck(now)
	return nil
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
	inDoubt := s.opening() || s.unconfirmed || !s.suspendAt.IsZero() && !s.rechecking
	s.awaitGate(now)
	s.newestVersion = e.Version
	if !inDoubt { // otherwise the deadline stays, so repeated edits cannot postpone it
		s.patient, s.suspendAt = true, now.Add(s.gatePatience())
		if s.right == held && len(s.evidence.Blocks) > 0 {
			s.suspendBy(s.asOf.Add(s.maxAnswerAge()))
		}
	}
	return nil
}

// videoChangesMissed waits for the gate, which may have changed some time ago.
func (s *State) videoChangesMissed(now time.Time, e videoChangesMissed) []effect {
	s.awaitGate(now)
	if e.AnyVersion {
		s.version, s.newestVersion = 0, 0
	}
	s.gateInDoubt = true
	if !e.OnlySites {
		s.answerStands = false
		s.hurry(now)
	}
	return nil
}

// awaitGate drops the question under way: its answer is about the previous gate and must not
// grant. The next question follows once the gate is loaded.
func (s *State) awaitGate(now time.Time) {
	if !s.gateInDoubt && s.newestVersion <= s.version { // not waiting yet
		s.answerStands = !s.opening() && !s.unconfirmed && !s.retryPending() && (!s.asking || s.rechecking)
	}
	s.seq++
	s.asking = false
	s.retryAt = time.Time{}
	s.startPatience(now)
}
