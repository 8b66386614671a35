package watchpage

import (
	"bytes"
	"fmt"
	"io/fs"
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/webfile"
	"github.com/streamgate/streamgate/internal/storage/memo"
)

// policy is the Content-Security-Policy of the page. hls.js plays from blob: URLs and runs in a
// worker from such a URL. Wallets provide their icons as data: URLs (EIP-6963). The page may
// connect to all edges, because its session may be or move there, and to the relay of WalletConnect if the
// operator has set it up. Safari on iPhones plays directly from the edges.
const policy = "default-src 'none'; script-src 'self'%[1]s; style-src 'self'%[3]s; img-src 'self' data: blob:; media-src 'self' blob: %[2]s; " +
	"worker-src 'self' blob:; connect-src 'self' %[2]s%[4]s; font-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

// linkPolicy is the Content-Security-Policy of the page for phones that open a video on another
// screen. It only calls this edge, and the relay of WalletConnect.
const linkPolicy = "default-src 'none'; script-src 'self'; style-src 'self'%s; img-src 'self' data:; connect-src 'self'%s; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

// Site has the files of the pages, in one look.
type Site struct {
	watch, home, link page
	// frame is the player for other sites. signIn is the same page as a window in which its viewers sign in.
	frame, signIn page
	embed         *reply.File            // the script for other sites; nil if it was not built
	assets        map[string]*reply.File // by path
	// previews makes the watch page of a video whose title is known.
	previews *previews
	variants *memo.Cache[*reply.File] // compressed variants of the home page, by their HTML

	from       fs.FS
	configured Look
	brand      brand.Brand // with the storefront
	logo       brand.Logo
}

// page is an HTML file.
type page struct {
	*reply.File // nil if it was not built
	// scripts and styles are the sources in the policy that allow those inside the page, and relay is that of
	// WalletConnect.
	scripts, styles, relay string
}

// New reads the pages, embed.js and everything below assets/. It serves the compressed forms that
// the build made (name.gz, name.br), and compresses other files itself.
func New(from fs.FS, look Look) (*Site, error) {
	s := &Site{from: from, configured: look, assets: map[string]*reply.File{}}
	noAssets := fs.WalkDir(from, "assets", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || webfile.IsCompressed(name) {
			return err
		}
		s.assets["/"+name], err = newFile(from, name)
		return err
	})
	if err := s.dress(look); err != nil {
		return nil, err
	}
	s.embed, _ = newFile(from, "embed.js") // nil if it was not built
	if noAssets != nil && s.watch.File != nil {
		return nil, fault.Wrap("edge/pages/watchpage.New", noAssets)
	}
	return s, nil
}

// readPages reads the pages that were built, and puts what the operator has set into them.
func (s *Site) readPages(look Look) {
	from, wallet := s.from, look.WalletConnect.script(s.assets)
	read := func(to *page, name, wallet string) {
		b, err := fs.ReadFile(from, name)
		if err != nil {
			return
		}
		dressed := look.Dress(b, brand.Dressing{LogoPath: s.logoPath(), NoHome: look.NoHome, Head: wallet})
		to.scripts, to.styles = brand.Sources(brand.InlineScript, b), brand.Sources(brand.InlineStyle, dressed)
		if wallet != "" {
			to.relay = look.WalletConnect.source()
		}
		if string(dressed) != string(b) {
			to.File = reply.NewFile("text/html; charset=utf-8", reply.Hash(dressed), dressed)
		} else {
			to.File, _ = newFile(from, name) // was just read
		}
	}
	read(&s.watch, "index.html", wallet)
	read(&s.home, "home.html", wallet)
	read(&s.link, "link.html", wallet)
	read(&s.signIn, "frame.html", wallet)
	read(&s.frame, "frame.html", "") // wallets do not work in frames
}

// newFile returns a file of the build.
func newFile(from fs.FS, name string) (*reply.File, error) {
	f, err := webfile.Built(from, name)
	if err != nil {
		return nil, err
	}
	return &reply.File{File: *f}, nil
}

// Page sends the watch page, which reads the video's id from its own URL. Edges are the public
// URLs of the edges and the CDN. Preview is what links to the video show, nil if that is not known.
func (s *Site) Page(w http.ResponseWriter, r *http.Request, edges []string, preview *Preview) error {
	p := s.watch
	if preview != nil && s.previews != nil {
		p.File = s.previews.page(*preview)
		w.Header().Add("Vary", "Accept-Language") // the preview says who may watch
	}
	return p.send(w, r, edges)
}

// Home sends the home page. Base is the URL of the edge, for link previews. Links are for readers that run no script.
func (s *Site) Home(w http.ResponseWriter, r *http.Request, edges []string, base string, links []Link) error {
	p := s.home
	if p.File != nil {
		tags := s.brand.Preview(s.brand.About, s.Picture(base))
		b := bytes.Replace(p.Plain, []byte("</head>"), []byte(tags+"</head>"), 1)
		p.File = s.compressed(withoutScript(b, listOf("ul", links)))
	}
	return p.send(w, r, edges)
}

// policy returns the page's Content-Security-Policy.
func (p page) policy(edges []string) string {
	return fmt.Sprintf(policy, p.scripts, strings.Join(edges, " "), p.styles, p.relay)
}

func (p page) send(w http.ResponseWriter, r *http.Request, edges []string) error {
	if p.File == nil {
		return fault.New("edge/pages/watchpage.send", fault.Unavailable, "this binary was built without its web pages: run 'make build'")
	}
	h := w.Header()
	h.Set("Content-Security-Policy", p.policy(edges))
	// A page that opened this window must not be able to control it, but wallets open windows of
	// their own. The policy makes browsers start another process. It is left out if the viewer
	// typed the URL, because no other page is then involved (doc.go).
	h.Add("Vary", "Sec-Fetch-Site")
	if r.Header.Get("Sec-Fetch-Site") != "none" {
		h.Set("Cross-Origin-Opener-Policy", "same-origin-allow-popups")
	}
	h.Set("Permissions-Policy", "camera=(), microphone=(), geolocation=()")
	p.Send(w, r, "no-cache")
	return nil
}

// Link sends the page on which a viewer types the code that another screen shows.
func (s *Site) Link(w http.ResponseWriter, r *http.Request) error {
	if s.link.File == nil {
		return fault.New("edge/pages/watchpage.Link", fault.Unavailable, "this binary was built without its pages: run 'make build'")
	}
	h := w.Header()
	h.Set("Content-Security-Policy", fmt.Sprintf(linkPolicy, s.link.styles, s.link.relay))
	h.Set("Cross-Origin-Opener-Policy", "same-origin-allow-popups") // wallets open windows of their own
	h.Set("Permissions-Policy", "camera=(), microphone=(), geolocation=()")
	s.link.Send(w, r, "no-cache")
	return nil
}

// Asset sends a script, style or image. Its name contains a hash of its content.
func (s *Site) Asset(w http.ResponseWriter, r *http.Request) error {
	f := s.assets[r.URL.Path]
	if f == nil {
		return fault.New("edge/pages/watchpage.Asset", fault.NotFound, "nothing is at this path")
	}
	if f.ContentType == brand.SVG {
		w.Header().Set("Content-Security-Policy", brand.LogoPolicy)
	}
	f.Send(w, r, "public, max-age=31536000, immutable")
	return nil
}
