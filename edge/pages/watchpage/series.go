package watchpage

import (
	"bytes"
	"cmp"
	"fmt"
	"html"
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/conf/brand"
)

// The page of a series and the page for unknown paths are the home page with other contents. The build must leave
// these parts of it as they are.
const (
	bodyTag    = `<body data-state="loading">`
	headingTag = `<h1 id="heading">…</h1>`
	listsTag   = `<div id="lists"></div>`
)

// SeriesPage is what the page of a series shows before its script runs, and in link previews. All texts are plain.
type SeriesPage struct {
	Title, Description string
	URL                string
	Poster             string // URL, empty if there is none
	Logo               string // URL, in place of a poster
	OEmbed             string // URL, empty if there is none
	Episodes           []EpisodeLink
}

// EpisodeLink leads to an episode.
type EpisodeLink struct{ Title, Path string }

// variant returns the home page with another heading, and tells its script which page it is.
func (s *Site) variant(name, heading string) []byte {
	b := brand.InlineScript.ReplaceAll(s.home.Plain, nil) // it requests the home page's list
	b = bytes.Replace(b, []byte(bodyTag), []byte(`<body data-state="loading" data-page="`+name+`">`), 1)
	return bytes.Replace(b, []byte(headingTag), []byte(`<h1 id="heading">`+html.EscapeString(heading)+`</h1>`), 1)
}

// maxVariantBytes limits the variants of the home page in memory, of some 10 KB each.
const maxVariantBytes = 4 << 20

func (s *Site) compressed(page []byte) *reply.File {
	f, _ := s.variants.Get(page, func() (*reply.File, error) { // never fails
		return reply.NewFile("text/html; charset=utf-8", reply.Hash(page), page), nil
	})
	return f
}

// Series sends the page of a series.
func (s *Site) Series(w http.ResponseWriter, r *http.Request, edges []string, series SeriesPage) error {
	p := s.home
	if p.File == nil {
		return p.send(w, r, edges)
	}
	var list strings.Builder
	for _, e := range series.Episodes {
		fmt.Fprintf(&list, `<li><a href="%s">%s</a></li>`, html.EscapeString(e.Path), html.EscapeString(e.Title))
	}
	b := bytes.Replace(s.variant("series", series.Title), []byte(listsTag), []byte(`<div id="lists"><noscript><ol>`+list.String()+`</ol></noscript></div>`), 1)
	before, rest, _ := bytes.Cut(b, []byte("<title>"))
	if service, after, found := bytes.Cut(rest, []byte("</title>")); found {
		b = bytes.Join([][]byte{before, []byte(series.head(string(service))), after}, nil)
	}
	p.File = s.compressed(b)
	return p.send(w, r, edges)
}

// head returns the title and the tags that link previews read. service is the name in the page's title, as HTML.
func (p SeriesPage) head(service string) string {
	var b strings.Builder
	fmt.Fprintf(&b, `<title>%s · %s</title><meta property="og:site_name" content="%[2]s">`, html.EscapeString(p.Title), service)
	card := "summary"
	if p.Poster != "" {
		card = "summary_large_image"
	}
	for _, tag := range [][2]string{
		{`property="og:type"`, "video.tv_show"}, {`property="og:title"`, p.Title}, {`property="og:description"`, p.Description}, {`property="og:url"`, p.URL},
		{`property="og:image"`, cmp.Or(p.Poster, p.Logo)}, {`name="twitter:card"`, card}, {`name="description"`, p.Description},
	} {
		if tag[1] != "" {
			fmt.Fprintf(&b, `<meta %s content="%s">`, tag[0], html.EscapeString(tag[1]))
		}
	}
	if p.OEmbed != "" {
		fmt.Fprintf(&b, `<link rel="alternate" type="application/json+oembed" href="%s">`, html.EscapeString(p.OEmbed))
	}
	return b.String()
}

// NotFound sends the page for a path that leads nowhere, and reports whether it was built. Any site may frame it, because
// it stands in for a missing video there and has nothing to act on.
func (s *Site) NotFound(w http.ResponseWriter) bool {
	if s.home.File == nil {
		return false
	}
	h := w.Header()
	h.Set("Content-Security-Policy", strings.Replace(s.home.policy(nil), "; frame-ancestors 'none'", "", 1))
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Cache-Control", "no-store")
	w.WriteHeader(http.StatusNotFound)
	_, _ = w.Write(s.variant("missing", "This page does not exist")) // the client may be gone
	return true
}
