package session

import (
	"context"
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// A session is for one file of its video: the one that was current when it was opened. Once that file is replaced, the
// session is decided by the gate that the origin names for it, and expires when the file is dropped (decision 57).

// replacedDetail is the detail of a session whose file is gone.
const replacedDetail = "the video's file was replaced: open a new session"

// earlierGate is the gate of an earlier file.
type earlierGate struct {
	number int
	raw    json.RawMessage
	parsed *model.Gate
}

// earlierGates parses the gates of a video's earlier files. It leaves out a file whose gate exceeds the limits or names a
// chain that this edge lacks, which ends its sessions.
func (s *Service) earlierGates(v *model.PublicVideo) (out []earlierGate) {
	for _, m := range v.Previous {
		_, raw, _ := v.File(m.Number())
		if g, err := s.cfg.Gate(raw); err == nil {
			out = append(out, earlierGate{m.Number(), raw, &g})
		}
	}
	return out
}

// fileOf returns the number of the file that a session began with. If that number is too large for its id, the
// ticket's time decides.
func (s *Service) fileOf(ctx context.Context, id model.SessionID, video model.VideoID, opened time.Time) (int, error) {
	if n := id.File(); n != 0 {
		return n, nil
	}
	v, err := s.ports.Videos.Facts(ctx, video)
	return v.FileAt(opened), err
}

// forFile returns the event with the gate of one file, or fileMissing.
func (g gateLoaded) forFile(number int) event {
	if number == g.File {
		return g
	}
	for _, e := range g.Earlier {
		if e.number == number {
			g.Raw, g.Gate = e.raw, e.parsed
			return g
		}
	}
	return fileMissing{Version: g.Version, Newer: number > g.File}
}

// fileMissing reports that a version of the video does not have the session's file.
type fileMissing struct {
	Version uint64
	Newer   bool // than the video's current file: this edge is behind
}

func (fileMissing) event() {}

// fileMissing ends the session, unless a later version of the video is known.
func (s *State) fileMissing(now time.Time, e fileMissing) []effect {
	switch {
	case e.Version < s.newestVersion:
		return nil
	case s.opening() && e.Newer:
		return s.abandon(now, fault.Unavailable, "this edge does not have the video's new file yet")
	case s.opening():
		return s.abandon(now, fault.Expired, replacedDetail)
	}
	return s.finish(now, model.Expired, reasonExpired, replacedDetail)
}
