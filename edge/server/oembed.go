package server

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"html"
	"image/jpeg"
	"net/http"
	"net/url"
	"regexp"
	"strconv"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// Size of the frame that oEmbed suggests for a video of 16:9.
	frameWidth, frameHeight = 640, 360
	// episodeBarHeight is the room for the choice of episodes in the frame of a series.
	episodeBarHeight = 52
	oembedAge        = 3600 // seconds that a site may keep the answer
	// maxStartText exceeds the length of any time in a link.
	maxStartText = 32
)

// The paths that oEmbed describes.
var (
	videoPagePath  = regexp.MustCompile(`^/(?:watch|embed)/+([^/]+)/*$`)
	seriesPagePath = regexp.MustCompile(`^/series/([^/]+)(?:/embed)?/*$`)
)

// oembedVideo is the response of oEmbed 1.0 for a video.
type oembedVideo struct {
	Version         string `json:"version"`
	Type            string `json:"type"`
	Title           string `json:"title"`
	Description     string `json:"description,omitempty"` // who may watch
	Provider        string `json:"provider_name"`
	ProviderURL     string `json:"provider_url"`
	Age             int    `json:"cache_age"`
	Thumbnail       string `json:"thumbnail_url,omitempty"`
	ThumbnailWidth  int    `json:"thumbnail_width,omitempty"`
	ThumbnailHeight int    `json:"thumbnail_height,omitempty"`
	Width           int    `json:"width"`
	Height          int    `json:"height"`
	HTML            string `json:"html"`
}

// oembed responds with the frame that shows a video or a series on another site.
func (s *Server) oembed(w http.ResponseWriter, r *http.Request) error {
	const op = "edge/server.oembed"
	q := r.URL.Query()
	if f := q.Get("format"); f != "" && f != "json" {
		p := fault.ProblemOf(fault.At(op, fault.Unsupported, "format", "only json is available"))
		p.Status, p.Title = http.StatusNotImplemented, http.StatusText(http.StatusNotImplemented) // oEmbed 1.0, 2.3.5
		reply.Problem(w, r, p)
		return nil
	}
	page, err := url.Parse(q.Get("url"))
	if err != nil || !s.isOurs(r, page) {
		page = &url.URL{}
	}
	provider := cmp.Or(s.page.Load().Name(), brand.DefaultName)
	out := oembedVideo{Version: "1.0", Type: "video", Provider: provider, ProviderURL: s.baseURL(r) + "/", Age: oembedAge}
	if m := videoPagePath.FindStringSubmatch(page.Path); m != nil {
		err = s.describeVideo(r, model.VideoID(m[1]), startQuery(page), &out)
	} else if m := seriesPagePath.FindStringSubmatch(page.Path); m != nil {
		err = s.describeSeries(r, model.SeriesID(m[1]), &out)
	} else {
		err = fault.At(op, fault.NotFound, "url", "want the address of a video's or a series' page here, such as %s/watch/VIDEO", s.baseURL(r))
	}
	if err != nil {
		return err
	}
	w.Header().Add("Vary", "Accept-Language")
	reply.JSON(w, http.StatusOK, out)
	return nil
}

func (s *Server) describeVideo(r *http.Request, id model.VideoID, query string, out *oembedVideo) error {
	v, err := s.publicVideo(r.Context(), id)
	if err != nil {
		return err
	}
	out.Title, out.Description = v.Title, s.audienceOf(r, v.Gate)
	out.Width, out.Height = frameSize(v.Manifest, 0, r.URL.Query())
	out.setFrame(s.baseURL(r) + "/embed/" + url.PathEscape(string(v.ID)) + query)
	s.addThumbnail(r, v, out)
	return nil
}

func (s *Server) describeSeries(r *http.Request, id model.SeriesID, out *oembedVideo) error {
	one, err := s.seriesByID(r.Context(), id)
	if err != nil {
		return err
	}
	out.Title = one.Title
	out.Width, out.Height = frameSize(nil, episodeBarHeight, r.URL.Query())
	out.setFrame(s.baseURL(r) + "/series/" + url.PathEscape(string(id)) + "/embed")
	if len(one.Episodes) > 0 {
		if first, err := s.publicVideo(r.Context(), one.Episodes[0].ID); err == nil { // the thumbnail is optional
			s.addThumbnail(r, first, out)
		}
	}
	return nil
}

// setFrame sets the HTML, once title and size are set. The frame shrinks on a page that is narrower.
func (o *oembedVideo) setFrame(src string) {
	o.HTML = fmt.Sprintf(`<iframe src="%s" width="%d" height="%d" title="%s" frameborder="0" style="max-width:100%%" `+
		`allow="autoplay; fullscreen; picture-in-picture; clipboard-write" referrerpolicy="strict-origin-when-cross-origin"></iframe>`,
		src, o.Width, o.Height, html.EscapeString(o.Title))
}

// addThumbnail adds the poster, unless it exceeds the request's limits (oEmbed 1.0, 2.3.4).
func (s *Server) addThumbnail(r *http.Request, v *model.PublicVideo, out *oembedVideo) {
	poster := v.Poster
	if poster == nil {
		return
	}
	q := r.URL.Query()
	w, h, err := s.posterSize(r.Context(), *poster)
	if err == nil && w <= cmp.Or(sizeLimit(q, "maxwidth"), w) && h <= cmp.Or(sizeLimit(q, "maxheight"), h) {
		out.Thumbnail, out.ThumbnailWidth, out.ThumbnailHeight = s.baseURL(r)+posterPath(v.ID), w, h
	}
}

// startQuery returns the query that makes a frame start where a link to a moment does. The player parses the time.
func startQuery(page *url.URL) string {
	fragment, _ := url.ParseQuery(page.Fragment) // keeps the pairs that are valid
	query := page.Query()
	if t := cmp.Or(fragment.Get("t"), query.Get("t"), query.Get("start")); t != "" && len(t) <= maxStartText {
		return "?t=" + url.QueryEscape(t)
	}
	return ""
}

// isOurs reports whether the address of a page leads to this cluster.
func (s *Server) isOurs(r *http.Request, page *url.URL) bool {
	return page.Host == r.Host || s.fromEdge(r, "https://"+page.Host) || "https://"+page.Host == s.cfg.PublicURL
}

func (s *Server) posterSize(ctx context.Context, b model.Blob) (width, height int, err error) {
	obj, _, err := s.Blobs.Open(ctx, b)
	if err != nil {
		return 0, 0, err
	}
	raw, err := obj.Bytes(ctx)
	if err != nil {
		return 0, 0, err
	}
	c, err := jpeg.DecodeConfig(bytes.NewReader(raw))
	return c.Width, c.Height, err
}

// frameSize returns the size of the frame: in the video's proportions with some room below it, and within the limits of
// the request.
func frameSize(m *model.Manifest, below int, q url.Values) (width, height int) {
	width, height = frameWidth, frameHeight
	if m != nil {
		for _, r := range m.Renditions {
			if r.Width > 0 && r.Height > 0 {
				height = max(1, width*r.Height/r.Width)
				break
			}
		}
	}
	if most := sizeLimit(q, "maxwidth"); most > 0 && most < width {
		width, height = most, max(1, height*most/width)
	}
	tallest := cmp.Or(sizeLimit(q, "maxheight"), frameWidth)
	below = min(below, tallest-1)
	if most := tallest - below; most < height {
		width, height = max(1, width*most/height), most
	}
	return width, height + below
}

// sizeLimit returns a limit of an oEmbed request in pixels, 0 if there is none.
func sizeLimit(q url.Values, name string) int {
	n, err := strconv.Atoi(q.Get(name))
	if err != nil || n < 1 {
		return 0
	}
	return n
}
