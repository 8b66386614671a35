package lease

import (
	"bytes"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxDomains limits the login domains that a lease remembers. Logins at further ones use single keys.
const maxDomains = 1024

// scope is what a lease covers.
type scope struct {
	video model.VideoID
	file  int
	first int // window
	gate  gate
	// content is the CID of the file's first segment. It differs if a video with other keys was
	// imported under the same id.
	content string
}

// scopeOf returns the scope that has a window of a file. It returns false if the video has no such file or window.
func (s *Store) scopeOf(v *model.PublicVideo, file, window int) (scope, bool) {
	m, raw, ok := v.File(file)
	if !ok || window < m.FirstWindow || window >= m.KeyWindows {
		return scope{}, false
	}
	gate, ok := s.gateOf(raw)
	if !ok {
		return scope{}, false
	}
	at := scope{video: v.ID, file: m.Number(), first: window - (window-m.FirstWindow)%rangeWindows, gate: gate}
	if len(m.Renditions) > 0 && len(m.Renditions[0].Segments) > 0 {
		at.content = m.Renditions[0].Segments[0].CID
	}
	return at, true
}

// standing is what origins last said about a session.
type standing struct {
	refused bool      // until an origin gives it a single key
	proof   time.Time // the end of its proof, if only that was stale
}

// excludes reports whether the refusal applies to a grant. A new proof replaces a stale one without an origin.
func (s standing) excludes(g *model.Grant) bool {
	return s.refused && (s.proof.IsZero() || s.proof.Equal(goodUntil(g)))
}

// lease is the state of a scope. Store.mu guards all fields but scope.
type lease struct {
	scope
	keys     []byte // nil while no origin has granted them
	revision string
	loginTTL time.Duration
	begins   time.Time // of the term
	ends     time.Time
	renewAt  time.Time
	paused   time.Time // no lease is requested until then

	pending    *call
	unanswered time.Time // when the first call began that no origin has answered; zero if the latest was answered
	warned     bool      // about that
	dropped    bool

	viewers map[model.SessionID]standing // the sessions that have requested a key
	watched time.Time                    // when one of them last had the right
	domains map[string]bool              // of logins that an origin has accepted
}

// key returns a copy of a window's key, nil if the lease does not have it.
func (l *lease) key(window int) []byte {
	at := (window - l.first) * keyBytes
	if at >= len(l.keys) {
		return nil
	}
	return bytes.Clone(l.keys[at : at+keyBytes])
}

// accepted records that an origin has accepted a session and its login.
func (l *lease) accepted(id model.SessionID, who model.SignIn) {
	l.viewers[id] = standing{}
	if len(l.domains) < maxDomains {
		l.domains[who.Domain] = true
	}
}

// refuse records that an origin has refused a session.
func (l *lease) refuse(g *model.Grant, err error) {
	s := standing{refused: true}
	if fault.KindOf(err) == fault.Stale {
		s.proof = goodUntil(g)
	}
	l.viewers[g.Session] = s
}

// forget erases the keys.
func (l *lease) forget() {
	clear(l.keys)
	l.keys, l.revision, l.ends = nil, "", time.Time{}
}
