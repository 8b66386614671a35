package watchpage

import (
	"bytes"
	"html"
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/conf/brand"
)

// The page of a series and the page for unknown paths are the home page with other contents. The build must leave
// these parts of it as they are.
const (
	htmlTag    = `<html lang="en">`
	bodyTag    = `<body data-state="loading">`
	headingTag = `<h1 id="heading">…</h1>`
	listsTag   = `<div id="lists"></div>`
)

// variant returns the home page with another heading, and tells its script which page it is.
func (s *Site) variant(name, heading string) []byte {
	b := brand.InlineScript.ReplaceAll(s.home.Plain, nil) // it requests the home page's list
	b = bytes.Replace(b, []byte(bodyTag), []byte(`<body data-state="loading" data-page="`+name+`">`), 1)
	return bytes.Replace(b, []byte(headingTag), []byte(`<h1 id="heading">`+html.EscapeString(heading)+`</h1>`), 1)
}

// withoutScript adds the HTML for readers that run no script.
func withoutScript(page []byte, content string) []byte {
	if content == "" {
		return page
	}
	return bytes.Replace(page, []byte(listsTag), []byte(`<div id="lists"><noscript>`+content+`</noscript></div>`), 1)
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

	b := withoutScript(s.variant("series", series.Title), series.body())
	if series.Language != "" {
		b = bytes.Replace(b, []byte(htmlTag), []byte(`<html lang="`+string(series.Language)+`">`), 1)
		w.Header().Add("Vary", "Accept-Language")
	}
	before, rest, _ := bytes.Cut(b, []byte("<title>"))
	if service, after, found := bytes.Cut(rest, []byte("</title>")); found {
		b = bytes.Join([][]byte{before, []byte(series.head(string(service))), after}, nil)
	}
	p.File = s.compressed(b)
	return p.send(w, r, edges)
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
