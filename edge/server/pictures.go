package server

import (
	"context"
	"net/http"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// The Cache-Control of a picture that anybody may see, and of one that depends on the viewer.
const (
	publicPicture  = "public, max-age=300"
	privatePicture = "private, no-cache"
)

func posterPath(id model.VideoID) string { return "/v1/videos/" + string(id) + "/poster.jpg" }

func coverPath(id model.SeriesID) string { return "/v1/series/" + string(id) + "/cover.jpg" }

// poster sends the poster that anybody may see.
func (s *Server) poster(w http.ResponseWriter, r *http.Request) error {
	return s.sendPoster(w, r, model.VideoID(r.PathValue("video")))
}

// thumbnail sends the sharp frame in place of a blurred poster to a viewer who may watch the video, and the public
// poster to everybody else.
func (s *Server) thumbnail(w http.ResponseWriter, r *http.Request) error {
	v, err := s.picturesOf(r.Context(), model.VideoID(r.PathValue("video")))
	if err != nil {
		return err
	}

	picture := v.Poster
	if v.Blurred && v.Still != nil && s.maySeeFrame(r, v) {
		picture = v.Still
	}

	w.Header().Add("Vary", "Cookie, Authorization")
	// Browsers send the cookie for pages of sibling hosts too. The picture's size would tell those who holds a pass.
	w.Header().Set("Cross-Origin-Resource-Policy", "same-origin")
	return s.sendPicture(w, r, picture, privatePicture)
}

// picturesOf returns at least the gate and the pictures of a published or announced video.
func (s *Server) picturesOf(ctx context.Context, id model.VideoID) (*model.PublicVideo, error) {
	if s.Pictures != nil && !id.IsPreview() {
		if v, err := s.Pictures.Video(ctx, id); err == nil {
			return v, nil
		}
	}
	return s.publicVideo(ctx, id) // it is announced or still being transcoded
}

// maySeeFrame reports whether the viewer of a request could watch a video now, on our own pages.
func (s *Server) maySeeFrame(r *http.Request, v *model.PublicVideo) bool {
	if s.Thumbnails == nil || v.Upcoming != nil || v.ID.IsPreview() {
		return false
	}
	viewer, err := s.signin.Viewer(r)
	if err != nil || viewer.Site != "" { // a login at another site opens only the videos that allow that site
		return false
	}
	g, err := s.Gate(v.Gate)
	if err != nil {
		return false
	}
	return s.Thumbnails.Admits(viewer, v.Gate, g.MaxStaleness)
}

// cover sends the poster that stands for a series.
func (s *Server) cover(w http.ResponseWriter, r *http.Request) error {
	one, err := s.seriesByID(r.Context(), model.SeriesID(r.PathValue("series")))
	if err != nil {
		return err
	}

	cover := one.Cover
	if cover.Video == "" {
		return fault.New("edge/server.cover", fault.NotFound, "this series has no cover")
	}
	return s.sendPoster(w, r, cover.Video)
}

func (s *Server) sendPoster(w http.ResponseWriter, r *http.Request, id model.VideoID) error {
	var poster *model.Blob
	if s.Home != nil {
		poster = s.Home.Poster(id)
	}
	if poster == nil {
		v, err := s.publicVideo(r.Context(), id)
		if err != nil {
			return err
		}
		poster = v.Poster
	}
	return s.sendPicture(w, r, poster, publicPicture)
}

// sendPicture fails with NotFound for nil.
func (s *Server) sendPicture(w http.ResponseWriter, r *http.Request, picture *model.Blob, caching string) error {
	if picture == nil {
		return fault.New("edge/server.sendPicture", fault.NotFound, "this video has no poster")
	}

	obj, _, err := s.Blobs.Open(r.Context(), *picture)
	if err != nil {
		return err
	}
	b, err := obj.Bytes(r.Context())
	if err != nil {
		return err
	}

	etag := `"` + picture.CID + `"`
	reply.Representation{ETag: etag, ContentType: "image/jpeg", CacheControl: caching, Body: b}.Send(w, r)
	return nil
}
