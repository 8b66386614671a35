package server

import (
	"net/http"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// publicPicture is the Cache-Control of a picture that anybody may see.
const publicPicture = "public, max-age=300"

func posterPath(id model.VideoID) string { return "/v1/videos/" + string(id) + "/poster.jpg" }

func coverPath(id model.SeriesID) string { return "/v1/series/" + string(id) + "/cover.jpg" }

// poster sends the poster that anybody may see.
func (s *Server) poster(w http.ResponseWriter, r *http.Request) error {
	return s.sendPoster(w, r, model.VideoID(r.PathValue("video")))
}

// cover sends the poster that stands for a series.
func (s *Server) cover(w http.ResponseWriter, r *http.Request) error {
	one, err := s.seriesByID(r.Context(), model.SeriesID(r.PathValue("series")))
	if err != nil {
		return err
	}

	cover := coverOf(one)
	if cover.Video == "" {
		return fault.New("edge/server.cover", fault.NotFound, "this series has no cover")
	}
	return s.sendPoster(w, r, cover.Video)
}

// coverOf returns the cover of a series, which is zero if it has none.
func coverOf(one *model.PublicSeries) model.Cover {
	if one.Cover.Video != "" {
		return one.Cover
	}
	for _, e := range one.Episodes { // origins of release 0.5 choose none
		if e.HasPoster {
			return model.Cover{Video: e.ID, Blurred: e.Blurred}
		}
	}
	return model.Cover{}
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
		poster = s.publicPoster(v)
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

// publicPoster returns the poster that anybody may see, or nil if there is none. Origins of the
// first release name only a frame of the video, which is not public if the video is gated.
func (s *Server) publicPoster(v *model.PublicVideo) *model.Blob {
	if v.Poster == nil {
		if g, err := s.Gate(v.Gate); err == nil && g.Public {
			return v.Manifest.Poster
		}
	}
	return v.Poster
}
