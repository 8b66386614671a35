package session

import (
	"bytes"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// removedDetail is the detail of a session whose video was unpublished or deleted.
const removedDetail = "the video was removed"

// CatalogChanged reports that a video has a newer version in the catalog, which may be unplayable. Its sessions are
// decided again if the gate has changed. Those of an unplayable video end, unless they wait for it and it is still
// announced. If Videos.Facts answers from a cache, drop the video there first.
func (s *Service) CatalogChanged(video model.VideoID, version uint64, unplayable bool) {
	s.gates.announce(video, version)
	es, since := s.index.ofVideo(video), s.changedSince()
	for _, e := range es {
		s.send(e, videoChanged{Version: version, Unplayable: unplayable, Since: since})
	}
	if len(es) > 0 {
		s.loadGate(video, version, since)
	}
}

// CatalogGap reports that changes of videos may have been missed. The gates of all videos with
// sessions are loaded again. Their versions may have gone back, if the origin's database has.
func (s *Service) CatalogGap() {
	s.gates.forgetVersions()
	since := s.changedSince()
	for _, video := range s.index.watchedVideos() {
		for _, e := range s.index.ofVideo(video) {
			s.send(e, videoChangesMissed{AnyVersion: true})
		}
		s.loadGate(video, 0, since)
	}
}

// SitesChanged reports that a creator's list of sites for all videos has changed. It concerns only
// the sessions on such sites.
func (s *Service) SitesChanged() {
	since := s.changedSince()
	for _, video := range s.index.watchedVideos() {
		embedded := false
		for _, e := range s.index.ofVideo(video) {
			if e.site != "" {
				s.send(e, videoChangesMissed{OnlySites: true, Since: since})
				embedded = true
			}
		}
		if embedded {
			s.loadGate(video, 0, since)
		}
	}
}

// GateMissed reports that an origin noticed that this edge missed a change of a video's gate. The
// gate is loaded again.
func (s *Service) GateMissed(video model.VideoID) {
	since := s.changedSince()
	for _, e := range s.index.ofVideo(video) {
		s.send(e, videoChangesMissed{Since: since})
	}
	s.loadGate(video, 0, since)
}

// changedSince returns a moment before the change that is being reported.
func (s *Service) changedSince() time.Time {
	if at := s.cfg.CatalogConfirmed(); !at.IsZero() {
		return at
	}
	return time.Now().Add(-unknownAge)
}

// useGate makes a loaded gate the current one. It asks a watcher for a decision, unless the edit left the gate as it is.
func (s *State) useGate(now time.Time, e gateLoaded) []effect {
	if e.Version < s.newestVersion || s.hasGate && e.Version <= s.version && !s.gateInDoubt {
		return nil // outdated, or the current one
	}
	if e.Upcoming && !s.hasGate {
		s.stage = awaitingStart
	}
	if e.Upcoming && s.stage != awaitingStart { // unpublished, and announced again
		return s.finish(now, model.Closed, reasonClosed, removedDetail)
	}
	sameGate, before := bytes.Equal(s.raw, e.Raw), s.gate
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
	out := append([]effect{followGate{*e.Gate}}, s.ask(now, s.right == held)...)
	if sameGate || s.opening() {
		return out
	}
	s.suspendBy(changeDeadline(now, e.Since, before)) // after a gap, only this shows that there was a change
	s.suspendBy(changeDeadline(now, e.Since, s.gate))
	return append(s.suspendIfDue(now), out...)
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
	if e.Removed || (e.Unplayable && s.stage != awaitingStart) {
		return s.finish(now, model.Closed, reasonClosed, removedDetail)
	}
	if e.Version <= s.newestVersion {
		return nil
	}
	out := s.awaitEdit(now, e.Since)
	s.newestVersion = e.Version
	return out
}

// videoChangesMissed waits for the gate, which may have changed some time ago.
func (s *State) videoChangesMissed(now time.Time, e videoChangesMissed) (out []effect) {
	if e.AnyVersion {
		s.awaitGate(now)
		s.hurry(now)
		s.version, s.newestVersion = 0, 0
	} else {
		out = s.awaitEdit(now, e.Since)
	}
	s.gateInDoubt = true
	s.answerStands = s.answerStands && e.OnlySites
	return out
}

// awaitEdit waits for the gate after an edit that was made after since.
func (s *State) awaitEdit(now, since time.Time) []effect {
	inDoubt := s.inDoubt()
	s.awaitGate(now)
	if s.opening() {
		return nil
	}
	if !inDoubt { // otherwise the deadline stays, so repeated edits cannot postpone it
		s.bePatient(now)
	}
	if s.stage == awaitingStart { // it gets nothing before the gate is loaded
		return nil
	}
	s.suspendBy(changeDeadline(now, since, s.gate))
	return s.suspendIfDue(now)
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
