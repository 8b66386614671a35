package api

import (
	"context"
	"net/http"
	"net/netip"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/internal/net/site"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/origin/access/preview"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

// Previews shows videos to the people who make them, as viewers will see them.
type Previews interface {
	// StartPreview returns the link to a preview at an edge near the client. It fails with Unavailable if no edge can
	// show it. Only studio, which may be empty, can show the preview in a frame.
	StartPreview(ctx context.Context, by account.Caller, g model.PreviewGrant, studio model.Site, client netip.Addr) (Preview, error)
	List() []preview.Preview
	// End ends the selected previews on every edge.
	End(ctx context.Context, selected func(preview.Preview) bool) error
}

// Preview is the link to a preview. It works once, in the browser that asked for it.
type Preview struct {
	ID        model.VideoID `json:"id"`
	URL       string        `json:"url"`
	ExpiresAt time.Time     `json:"expires_at"` // of the preview itself
}

// studioOf returns the studio's site as the browser sees it, which behind a proxy the origin may not know. It is
// empty for requests from other pages and from programs.
func studioOf(r *http.Request) model.Site {
	if r.Header.Get("Sec-Fetch-Site") != "same-origin" {
		return ""
	}
	studio, _ := site.Parse(r.Header.Get("Origin")) // empty if a policy cannot name it
	return studio
}

// startPreview answers POST /v1/videos/{video}/previews {as}.
func (s *Server) startPreview(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.startPreview"
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	in := struct {
		As model.PreviewAs `json:"as"`
	}{As: model.AsHolder}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	v, err := s.Videos.Get(r.Context(), id)
	switch {
	case err != nil:
		return err
	case in.As != model.AsHolder && in.As != model.AsStranger && in.As != model.AsSold:
		return fault.At(op, fault.Invalid, "/as", "%.40q: want holder, stranger or sold", string(in.As))
	case v.Manifest == nil && v.Show.Open() && s.Shows.Status(v).Rehearsal == nil:
		return fault.New(op, fault.Conflict, "there is nothing to preview yet: start the show's encoder")
	case v.Manifest == nil && !v.Show.Open():
		return fault.New(op, fault.Conflict, "the video is not ready yet: try again when it is")
	case len(v.Gate) == 0:
		return fault.New(op, fault.Conflict, "the video has no gate yet: choose who may watch first")
	case in.As != model.AsHolder && gate.IsPublic(v.Gate):
		return fault.At(op, fault.Conflict, "/as", "everybody may watch this video, so nobody is refused or cut off")
	}
	client, _ := netip.ParseAddrPort(r.RemoteAddr) // without it, any edge will do
	caller := account.CallerOf(r.Context())
	grant := model.PreviewGrant{Video: id, Member: caller.Actor(), As: in.As, Browser: receipt.BrowserOf(r.Header)}
	p, err := s.Previews.StartPreview(r.Context(), caller, grant, studioOf(r), client.Addr())
	if err == nil {
		err = s.confirm(r.Context(), account.VideosWrite)
	}
	if err != nil {
		return err
	}
	rest.NoteDetail(r, map[string]string{"preview": string(p.ID)})
	return rest.Send(w, http.StatusCreated, p)
}
