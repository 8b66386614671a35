package upload

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// Guests are senders outside the team: visitors with an upload link, and holders of test keys. Each of the two groups
// gets a share of the upload slots and of the disk, so that the rest is always left for the team.

// How records name guests as their creator.
const (
	linkCreator = "link:" // followed by the link's id
	testCreator = "test"
)

// minGuestRate is how many bytes extend the life of a guest's upload by a second. It is far below any line that can
// send a video, and keeps a trickle from holding a reservation for ever.
const minGuestRate = 16 << 10

// share is the part of the slots and of the disk space that a group of guests may use.
type share struct {
	name    string
	percent int64 // for all of the group's uploads
	each    int64 // percent of the disk space for one upload
}

var (
	// One link cannot use up the share of all.
	linkShare = &share{name: "upload links", percent: 50, each: 25}
	testShare = &share{name: "test keys", percent: 10, each: 10}
)

// Sender is what the server must know about the caller, besides Config.Creator.
type Sender struct {
	Test    bool // the upload counts towards the share of test keys, although it comes through a link
	Manager bool // may delete the uploads of other creators
	// Until is when the sender's link expires, after which nobody can resume its upload.
	Until time.Time
}

type senderKey struct{}

// WithSender returns the context for a request of this sender.
func WithSender(ctx context.Context, s Sender) context.Context {
	return context.WithValue(ctx, senderKey{}, s)
}

func senderOf(ctx context.Context) Sender {
	s, _ := ctx.Value(senderKey{}).(Sender)
	return s
}

// ViaLink reports whether the upload comes through an upload link.
func (i Info) ViaLink() bool { return strings.HasPrefix(i.Creator, linkCreator) }

// Guest reports whether the upload comes through an upload link or from a test key.
func (i Info) Guest() bool { return i.ViaLink() || i.Creator == testCreator }

func (r record) viaLink() bool { return Info{Creator: r.Creator}.ViaLink() }

// share returns the share that an upload counts towards, nil for the team's.
func (r record) share() *share {
	switch {
	case r.Test || r.Creator == testCreator:
		return testShare
	case r.viaLink():
		return linkShare
	}
	return nil
}

// check returns an error if one more upload does not fit into a share, of which slots and bytes are in use. All
// uploads together have maxSlots and space.
func (h *share) check(rec record, slots int, bytes int64, maxSlots int, space int64) error {
	if limit := max(1, maxSlots*int(h.percent)/100); slots >= limit {
		return fault.New("origin/ingest/upload.checkLimits", fault.TooMany, "%s have reached their limit of %d uploads at this origin: try again later", h.name, limit)
	}
	part := func(percent int64) int64 { return space / 100 * percent }
	if left := min(part(h.percent)-bytes, part(h.each)); rec.room() > left {
		return &refusal{status: http.StatusInsufficientStorage, slug: "insufficient-storage", field: "Upload-Length", routine: true, detail: fmt.Sprintf(
			"the upload needs %d bytes and %d are available, because %s may use %d%% of this origin's free disk space, and %d%% for one file: send a smaller file or try again later",
			rec.room(), max(left, 0), h.name, h.percent, h.each)}
	}
	return nil
}

// checkLink refuses a link's upload if the video has a complete file, or an upload of somebody else. The caller holds mu.
func (s *Server) checkLink(rec record) error {
	const op = "origin/ingest/upload.checkLink"
	for _, o := range s.uploads {
		switch {
		case !rec.viaLink() || !rec.replaces(o):
		case o.complete():
			return fault.New(op, fault.Conflict, "this link takes one file, and the video has it: ask for a new link")
		case o.rec.Creator != rec.Creator:
			return fault.New(op, fault.Conflict, "somebody else is uploading the file of this video: ask for a new link")
		}
	}
	return nil
}

// deadline returns when a guest's upload ends even if bytes still arrive, zero for the team's.
func (s *Server) deadline(u *upload) time.Time {
	r := s.recordOf(u)
	if r.share() == nil {
		return time.Time{}
	}
	earned := max(u.offset.Load(), u.written.Load()) / minGuestRate
	return r.CreatedAt.Add(s.cfg.Expiry + time.Duration(earned)*time.Second)
}
