package lease

import (
	"bytes"
	"time"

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
type standing bool

const (
	admitted standing = true
	refused  standing = false // until an origin gives it a single key
)

// lease is the state of a scope. Store.mu guards all fields but scope.
type lease struct {
	scope
	keys     []byte // nil while no origin has granted them
	revision string
	loginTTL time.Duration
	ends     time.Time // of the term
	renewAt  time.Time
	paused   time.Time // no lease is requested until then

	pending    *call
	unanswered bool // no origin has answered since the latest call began
	warned     bool // about that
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
	l.viewers[id] = admitted
	if len(l.domains) < maxDomains {
		l.domains[who.Domain] = true
	}
}

// forget erases the keys.
func (l *lease) forget() {
	clear(l.keys)
	l.keys, l.revision, l.ends = nil, "", time.Time{}
}
