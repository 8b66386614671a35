package api

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/site"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

const (
	// linkParam is the query parameter with the secret of an upload link. Queries are never logged.
	linkParam = "link"
	// uploadsPath is the path of the tus server.
	uploadsPath = "/v1/uploads"
)

// Uploads is the tus server; *upload.Server implements it.
type Uploads interface {
	http.Handler
	// Cancel ends a video's unfinished uploads by one creator.
	Cancel(ctx context.Context, video model.VideoID, creator string) error
}

// makeUploadLink answers POST /v1/upload_links {title, gate?, max_bytes?, expires_in?, origin?}. It
// creates the video, to which the link then sends the file.
func (s *Server) makeUploadLink(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.makeUploadLink"
	var in struct {
		Title     string          `json:"title"`
		Gate      json.RawMessage `json:"gate"`
		MaxBytes  int64           `json:"max_bytes"`
		ExpiresIn string          `json:"expires_in"`
		Origin    string          `json:"origin"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	if err := title.Check("/title", in.Title); err != nil {
		return err
	}
	if in.MaxBytes < 0 || s.cfg.Limits.Bytes > 0 && in.MaxBytes > s.cfg.Limits.Bytes {
		return fault.At(op, fault.Invalid, "/max_bytes", "%d: want 1 to %d", in.MaxBytes, s.cfg.Limits.Bytes)
	}
	life, err := lifetime(in.ExpiresIn)
	if err == nil {
		life, err = account.LinkLife(life)
	}
	if err != nil {
		return err
	}
	link := account.UploadLink{Name: in.Title, MaxBytes: in.MaxBytes}
	if in.Origin != "" {
		sites, err := site.Read([]string{in.Origin})
		if err != nil {
			return fault.At(op, fault.Invalid, "/origin", "%s", fault.Detail(err))
		}
		link.Site = string(sites[0])
	}
	var warnings []rest.Warning
	if in.Gate != nil {
		if in.Gate, warnings, err = s.readGateField(r.Context(), in.Gate); err != nil {
			return err
		}
	}
	v, err := s.Videos.Create(r.Context(), model.Video{Title: in.Title, Creator: Creator(r.Context()), Gate: s.shop.WithSeats(in.Gate, nil)})
	if err != nil {
		return err
	}
	noteVideo(r, v.ID)
	link.Video = v.ID
	link, secret, err := s.Accounts.AddLink(account.CallerOf(r.Context()), link, life)
	if err != nil {
		return err
	}
	rest.NoteDetail(r, map[string]string{"upload_link": link.ID, "site": link.Site})
	return rest.Send(w, http.StatusCreated, struct {
		ID        string         `json:"id"`
		URL       string         `json:"url"`
		Video     model.VideoID  `json:"video"`
		ExpiresAt time.Time      `json:"expires_at"`
		Warnings  []rest.Warning `json:"warnings,omitempty"`
	}{link.ID, strings.TrimSuffix(s.pageURL(r), "/") + uploadsPath + "?" + linkParam + "=" + secret, v.ID, link.Until, warnings})
}

// viaLink applies the rules of an upload link to a creation: the video and the size are fixed, and
// the address of the upload has the link's secret, because a browser sends nothing else.
func (s *Server) viaLink(w http.ResponseWriter, r *http.Request) (http.ResponseWriter, error) {
	secret := r.URL.Query().Get(linkParam)
	l, err := s.Accounts.Link(secret)
	if err != nil {
		return w, err
	}
	if size, err := strconv.ParseInt(r.Header.Get("Upload-Length"), 10, 64); err == nil && l.MaxBytes > 0 && size > l.MaxBytes {
		return w, fault.At("origin/api.viaLink", fault.TooLarge, "Upload-Length", "the file is %d bytes, and this link takes up to %d", size, l.MaxBytes)
	}
	metadata := "video " + base64.StdEncoding.EncodeToString([]byte(l.Video))
	if name := uploadMetadata(r, "filename"); name != "" {
		metadata += ",filename " + name
	}
	r.Header.Set("Upload-Metadata", metadata)
	return &linked{ResponseWriter: w, query: "?" + url.Values{linkParam: {secret}}.Encode()}, nil
}

// uploadMetadata returns a value of the header Upload-Metadata in base64, "" if it is missing.
func uploadMetadata(r *http.Request, key string) string {
	for pair := range strings.SplitSeq(strings.Join(r.Header.Values("Upload-Metadata"), ","), ",") {
		if name, value, _ := strings.Cut(strings.Trim(pair, " \t"), " "); name == key {
			return value
		}
	}
	return ""
}

// linked adds the query to the Location of an answer.
type linked struct {
	http.ResponseWriter
	query string
}

// WriteHeader completes the header Location.
func (l *linked) WriteHeader(code int) {
	if at := l.Header().Get("Location"); at != "" && !strings.Contains(at, "?") {
		l.Header().Set("Location", at+l.query)
	}
	l.ResponseWriter.WriteHeader(code)
}

// Unwrap gives http.ResponseController the wrapped writer.
func (l *linked) Unwrap() http.ResponseWriter { return l.ResponseWriter }

// allowLinks lets pages of the site that an upload link names use the link, and those of all sites if
// it names none. All other requests go to next.
func (s *Server) allowLinks(api, next http.Handler) http.Handler {
	links := corsFor(func(r *http.Request, origin string) bool {
		l, err := s.Accounts.Link(r.URL.Query().Get(linkParam))
		return err == nil && (l.Site == "" || l.Site == origin)
	}).Handler(api)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, uploadsPath) && r.URL.Query().Has(linkParam) {
			links.ServeHTTP(w, r)
			return
		}
		next.ServeHTTP(w, r)
	})
}
