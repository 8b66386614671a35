package api

import (
	"net/http"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
	"github.com/streamgate/streamgate/internal/net/site"
	"github.com/streamgate/streamgate/origin/rest"
)

// videoSites are the sites whose pages may show a video.
type videoSites struct {
	Sites     []model.Site `json:"sites"`
	AllVideos []model.Site `json:"all_videos"` // the creator's list for all videos
}

// getVideoSites answers GET /v1/videos/{video}/sites.
func (s *Server) getVideoSites(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	v, err := s.Videos.Get(r.Context(), id)
	if err != nil {
		return err
	}
	return s.sendVideoSites(w, r, v)
}

// putVideoSites answers PUT /v1/videos/{video}/sites {sites}.
func (s *Server) putVideoSites(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	sites, err := readSites(w, r)
	if err != nil {
		return err
	}
	v, err := s.Videos.SetSites(r.Context(), id, sites)
	if err != nil {
		return err
	}
	return s.sendVideoSites(w, r, v)
}

func (s *Server) sendVideoSites(w http.ResponseWriter, r *http.Request, v model.Video) error {
	common, err := s.Videos.CommonSites(r.Context(), v.Creator)
	if err != nil {
		return err
	}
	rest.SetETag(w, etag.OfVideo(v))
	return rest.Send(w, http.StatusOK, videoSites{Sites: rest.Listed(v.Sites), AllVideos: rest.Listed(common)})
}

// getSites answers GET /v1/sites with the sites for all videos of the creator.
func (s *Server) getSites(w http.ResponseWriter, r *http.Request) error {
	sites, err := s.Videos.CommonSites(r.Context(), Creator(r.Context()))
	if err != nil {
		return err
	}
	return sendSites(w, sites)
}

// putSites answers PUT /v1/sites {sites}.
func (s *Server) putSites(w http.ResponseWriter, r *http.Request) error {
	sites, err := readSites(w, r)
	if err != nil {
		return err
	}
	if err := s.Videos.SetCommonSites(r.Context(), Creator(r.Context()), sites); err != nil {
		return err
	}
	return sendSites(w, sites)
}

func sendSites(w http.ResponseWriter, sites []model.Site) error {
	rest.SetETag(w, etag.OfValue("sites", sites))
	return rest.Send(w, http.StatusOK, map[string][]model.Site{"sites": rest.Listed(sites)})
}

func readSites(w http.ResponseWriter, r *http.Request) ([]model.Site, error) {
	var in struct {
		Sites []string `json:"sites"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return nil, err
	}
	return site.Read(in.Sites)
}
