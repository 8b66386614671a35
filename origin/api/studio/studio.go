// Package studio serves the studio from memory: the pages on which creators upload videos and say
// who may watch them. The pages call the API of the same origin.
package studio

import (
	"bytes"
	"cmp"
	"io/fs"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/webfile"
)

// Base is the path below which the build expects its scripts and styles.
const Base = "/studio/"

// policy is the Content-Security-Policy of the page. It loads nothing from other sites, except
// previews in frames of the edges. Wallets provide their icons as data: URLs (EIP-6963).
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; " +
	"base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'"

// maxFrameSources limits the list of edges in the policy, in bytes: proxies refuse headers above 4 KiB. With
// more edges, the policy allows all frames over HTTPS.
const maxFrameSources = 2 << 10

// Pages serves the studio.
type Pages struct {
	edges  func() []string
	page   *webfile.File
	assets map[string]*webfile.File // by path below Base

	look    func() Look
	dressed atomic.Pointer[claimPage]
}

// New reads the pages: index.html and assets/, as web.Studio returns them. edges returns the public URLs of
// the cluster's edges.
func New(files fs.FS, edges func() []string) (*Pages, error) {
	const op = "origin/api/studio.New"
	p := &Pages{edges: edges, assets: map[string]*webfile.File{}, look: func() Look { return Look{} }}
	err := fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || webfile.IsCompressed(name) {
			return err
		}
		f, err := webfile.Built(files, name)
		if name == "index.html" {
			p.page = f
		} else {
			p.assets[name] = f
		}
		return err
	})
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	if p.page == nil {
		return nil, fault.New(op, fault.Invalid, "this binary was built without its studio: run 'make web'")
	}
	return p, nil
}

// Page sends the page. It is the same for everybody, and shows data only to members.
func (p *Pages) Page(w http.ResponseWriter, r *http.Request) error {
	if strings.Trim(r.Header.Get("X-Forwarded-Prefix"), "/") != "" { // the page would not find its files
		return fault.New("origin/api/studio.Page", fault.Invalid, "the studio is not supported below a path: give the origin a host name or port of its own in the proxy")
	}
	h := w.Header()
	h.Set("Content-Security-Policy", policy+"; frame-src "+p.frameSources())
	h.Set("Cross-Origin-Opener-Policy", "same-origin-allow-popups") // wallets open windows of their own
	h.Set("Permissions-Policy", "camera=(), microphone=(), geolocation=()")
	send(w, r, p.page, "no-cache")
	return nil
}

func (p *Pages) frameSources() string {
	sources := strings.Join(p.edges(), " ")
	if len(sources) > maxFrameSources {
		return "https:"
	}
	return cmp.Or(sources, "'none'")
}

// Asset sends a script, a style or the logo. Its name contains a hash of its content.
func (p *Pages) Asset(w http.ResponseWriter, r *http.Request) error {
	f, ok := p.assets[strings.TrimPrefix(r.URL.Path, Base)]
	if claim := p.claimPage(); !ok && r.URL.Path == claim.logoPath {
		w.Header().Set("Content-Security-Policy", brand.LogoPolicy)
		w.Header().Set("Cross-Origin-Resource-Policy", "cross-origin") // for link previews
		f, ok = claim.logo, true
	}
	if !ok {
		return fault.New("origin/api/studio.Asset", fault.NotFound, "nothing is at this path")
	}
	send(w, r, f, "public, max-age=31536000, immutable")
	return nil
}

// send answers a GET or HEAD request with the form that the browser prefers.
func send(w http.ResponseWriter, r *http.Request, f *webfile.File, cacheControl string) {
	form, h := f.For(r), w.Header()
	h.Set("Content-Type", f.ContentType)
	h.Set("Cache-Control", cacheControl)
	h.Add("Vary", "Accept-Encoding")
	if form.Encoding != "" {
		h.Set("Content-Encoding", form.Encoding)
	}
	h.Set("ETag", form.ETag)
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(form.Body))
}
