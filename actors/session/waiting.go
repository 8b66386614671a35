package session

import (
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// A session for an announced video is decided and followed like any other, so its start needs no new decision. It
// differs in three ways until its first request for media: it counts as no play, it gives up its seat to another device, and
// before the video's start it gets nothing (decision 99).

// stage says how far a session has come towards playing.
type stage uint8

const (
	playing       stage = iota // also every session of a video that was published when it was opened
	awaitingStart              // the video is announced
	awaitingMedia              // the video has started, but the viewer has requested no media yet
)

// mediaRequested reports that the viewer of a waiting session has begun to play.
type mediaRequested struct{}

func (mediaRequested) event() {}

// beginPlay records that a waiting session counts as a play, and removes the wait from its grant. Subscribers get no
// event, because their state is the same.
type beginPlay struct{}

func (beginPlay) String() string { return "begin play" }

// isStart reports whether a loaded gate ends the wait. Its version may be the one that the session has, because
// origins still answer with the announcement of a video that was just published.
func (s *State) isStart(e gateLoaded) bool {
	return s.stage == awaitingStart && !e.Upcoming && e.Version >= s.newestVersion
}

// start is an edit like any other: only a gate that has changed needs a watcher.
func (s *State) start(now time.Time, e gateLoaded) []effect {
	s.stage = awaitingMedia
	s.suspendBy(now.Add(maxGatePatience)) // it can get media from now on, so a changed gate needs a deadline
	out := s.useGate(now, e)
	if s.opening() || s.over() {
		return out
	}
	return append(out, publish{s.published}) // the status may be the same, but it is not upcoming any more
}

func (s *State) mediaRequested() []effect {
	if s.stage != awaitingMedia {
		return nil
	}
	s.stage = playing
	return []effect{beginPlay{}}
}

// waitOf returns what request handlers need to know about the wait, nil if the session plays.
func (a *shell) waitOf() *model.Wait {
	if a.st.stage == playing {
		return nil
	}
	s, e := a.s, a.e
	w := &model.Wait{Play: func() { s.send(e, mediaRequested{}) }}
	if a.st.stage == awaitingStart {
		if a.started == nil {
			a.started = make(chan struct{})
		}
		w.Started = a.started
	}
	return w
}

// updateWait shows the stage to the rest of the edge. It runs after the effects, so a released request finds the new grant.
func (a *shell) updateWait() {
	if a.started != nil && a.st.stage != awaitingStart {
		close(a.started)
		a.started = nil
	}
	a.e.waits.Store(a.st.stage != playing)
	upcoming := a.admitted && a.st.stage == awaitingStart && !a.st.over()
	if a.e.upcoming.Swap(upcoming) != upcoming {
		a.s.countWaiting(a.e)
	}
}

// countWaiting updates Waiting after a change of an entry's upcoming or idle.
func (s *Service) countWaiting(e *entry) {
	e.mu.Lock()
	defer e.mu.Unlock()
	counts := e.upcoming.Load() && !e.idle.Load()
	switch {
	case counts && !e.counted:
		s.waiting.Add(1)
	case !counts && e.counted:
		s.waiting.Add(-1)
	}
	e.counted = counts
}

// Waiting returns how many viewers wait for the start of a video. Those who have fallen silent do not count.
func (s *Service) Waiting() int { return int(s.waiting.Load()) }

// Waits reports whether a session was opened before its video's start, and has requested no media yet.
func (s *Service) Waits(id model.SessionID) bool {
	e := s.index.find(id)
	return e != nil && e.waits.Load()
}

func (a *shell) beginPlay() {
	a.storeGrant(a.st.published)
	now := time.Now()
	a.s.ports.Audit.Record(model.Report{
		Type: model.ViewingStarted, Time: now, Session: a.e.id, Video: a.e.video, Wallet: a.e.wallet,
		Device: a.device, Open: now.Sub(a.e.opened),
	})
}
