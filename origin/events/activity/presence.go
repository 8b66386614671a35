package activity

import (
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// place returns the edge at which a session's viewer is watching: the latest one that runs and hears from the viewer.
func (s *viewing) place() (edge model.NodeName, there bool) {
	for _, at := range slices.Backward(s.edges) {
		if !at.idle && !at.down {
			return at.node, !s.revoked
		}
	}
	return "", false
}

// update counts a session as watching, waiting or neither, after a change at a time. The caller holds t.mu.
func (t *Tracker) update(id model.SessionID, s *viewing, at time.Time) {
	edge, there := s.place()
	t.setWaiting(s, there && !s.played)
	on := there && s.played
	if s.watches {
		if t.atEdges[s.edge]--; t.atEdges[s.edge] == 0 {
			delete(t.atEdges, s.edge)
		}
	}
	if s.edge = edge; on {
		t.atEdges[edge]++
	}
	if s.watches == on {
		return
	}
	if s.watches = on; on {
		t.change(s.video, at, counts{more: 1}).sessions[id] = s
	} else {
		delete(t.change(s.video, at, counts{more: -1}).sessions, id)
	}
}

// setWaiting counts a session as waiting or not. The caller holds t.mu.
func (t *Tracker) setWaiting(s *viewing, waits bool) {
	switch {
	case waits && !s.waits:
		t.early[s.video]++
	case !waits && s.waits:
		t.early[s.video]--
		if t.early[s.video] == 0 {
			delete(t.early, s.video)
		}
	}
	s.waits = waits
}

// end forgets a session. The caller holds t.mu.
func (t *Tracker) end(id model.SessionID, s *viewing, at time.Time) {
	s.edges = nil
	t.update(id, s, at)
	delete(t.sessions, id)
}

// endVideo ends the sessions of a deleted video, whose events the origin no longer accepts. The caller holds t.mu.
func (t *Tracker) endVideo(video model.VideoID, at time.Time) {
	if t.videos[video] == nil {
		return
	}
	for id, s := range t.sessions {
		if s.video == video {
			t.end(id, s, at)
		}
	}
}

// CheckEdges stops counting the sessions of edges that have stopped or restarted, and counts those of edges that are
// back. Viewers who continue elsewhere are counted there. Run calls it regularly.
func (t *Tracker) CheckEdges() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.running == nil {
		return
	}
	// An edge that has run since a time has also run since any later one, so few sessions need a question.
	up, down := map[model.NodeName]time.Time{}, map[model.NodeName]time.Time{}
	isDown := func(at atEdge) bool {
		if since, known := up[at.node]; known && !at.decided.Before(since) {
			return false
		}
		if since, known := down[at.node]; known && !at.decided.After(since) {
			return true
		}
		if t.running(at.node, at.decided) {
			up[at.node] = at.decided
			return false
		}
		down[at.node] = at.decided
		return true
	}
	now := t.now()
	for id, s := range t.sessions {
		for i, at := range s.edges {
			if s.edges[i].down = isDown(at); s.edges[i].down != at.down {
				t.update(id, s, now)
			}
		}
	}
}

// WatchingAt returns how many viewers are watching at an edge. All edges add up to Answer.Watching.
func (t *Tracker) WatchingAt(edge model.NodeName) int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.atEdges[edge]
}
