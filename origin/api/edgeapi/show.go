package edgeapi

import (
	"encoding/gob"
	"net/http"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
)

const (
	// showBeat is how often an edge hears from a show that does not change.
	showBeat = time.Second
	// showWriteTime is how long an edge may take to read one message.
	showWriteTime = 30 * time.Second
	// An edge's link is too slow for all renditions if a message takes slowWrite, the time of two parts. That is assumed
	// for slowTime, because the edge's viewers may stall when the origin tries again.
	slowWrite = time.Second
	slowTime  = 10 * time.Minute
	// maxBacklogBytes limits the parts in the first message. Viewers wait for it, and need only a few of them.
	maxBacklogBytes = 256 << 10
)

// Shows has the heads of running shows; *live.Shows implements it.
type Shows interface {
	Head(id model.VideoID) (head *hls.Head, changed <-chan struct{}, err error)
}

// show answers GET /shows/{video} with the head of a show, and then with what is new, as a stream of gob values.
// Nothing is queued for an edge: a slow one skips parts. It also gets their CIDs in place of their bytes, so its
// playlists stay current and it fetches only the renditions that its viewers play. With ?blobs=only, it always does,
// because another edge relays the bytes.
func (s *Server) show(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}

	rest.AdviseOnSpreading(w, r)
	stream := showStream{out: gob.NewEncoder(w), control: http.NewResponseController(w)}
	stream.detach = func(news *hls.Head) { s.parts.detach(news, func(p *hls.Part) bool { return s.listsPart(id, p) }) }
	stream.isRelayed = r.URL.Query().Get("blobs") == "only"

	for {
		head, changed, err := s.Shows.Head(id)
		if err != nil && stream.known == nil {
			return err
		}
		if err != nil || stream.send(head) != nil || head.Ended {
			return nil //nolint:nilerr // the edge asks again
		}

		select {
		case <-changed:
		case <-time.After(showBeat):
		case <-r.Context().Done():
			return nil
		case <-s.stopping:
			return nil
		}
	}
}

func (s *Server) listsPart(id model.VideoID, p *hls.Part) bool {
	head, _, err := s.Shows.Head(id)
	return err == nil && slices.ContainsFunc(head.Parts, func(parts []*hls.Part) bool { return slices.Contains(parts, p) })
}

// showStream sends the heads of a show to one edge.
type showStream struct {
	out       *gob.Encoder
	control   *http.ResponseController
	detach    func(*hls.Head) // replaces the bytes of parts by their CIDs
	isRelayed bool
	known     *hls.Head // what the edge has; nil at first
	slowUntil time.Time
}

// send sends what is new in a head.
func (s *showStream) send(head *hls.Head) error {
	begun, first := time.Now(), s.known == nil
	news := head.Since(s.known)
	s.known = head

	tooLong := begun.Before(s.slowUntil) || (first && partBytes(news) > maxBacklogBytes)
	if tooLong || s.isRelayed {
		s.detach(news)
	}

	_ = s.control.SetWriteDeadline(begun.Add(showWriteTime)) // fails only if the connection has ended
	if err := s.out.Encode(news); err != nil {
		return err
	}
	if err := s.control.Flush(); err != nil {
		return err
	}

	if time.Since(begun) >= slowWrite {
		s.slowUntil = time.Now().Add(slowTime)
	}
	return nil
}

func partBytes(h *hls.Head) (sum int) {
	for _, parts := range h.Parts {
		for _, p := range parts {
			sum += len(p.Data)
		}
	}
	return sum
}
