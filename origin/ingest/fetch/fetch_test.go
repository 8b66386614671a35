package fetch_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/fetch"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/media/crypt"
)

const secret = "signature=s3cret"

var (
	film = bytes.Repeat([]byte("\x00\x00\x00\x20ftypisom"), 10_000)
	// onlyFirst allows the address of httptest's servers, and no other of loopback.
	onlyFirst = fetch.Config{Networks: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}}
)

// uploads keeps the file that it gets.
type uploads struct{ got []byte }

func (*uploads) Room(_ context.Context, size int64) error {
	if size > int64(len(film)) {
		return fault.New("", fault.TooLarge, "no room")
	}
	return nil
}

func (u *uploads) Add(_ context.Context, _ model.Video, file upload.Supplied) (err error) {
	if u.got, err = io.ReadAll(file); err == nil && int64(len(u.got)) != file.Size {
		err = fmt.Errorf("%d bytes, announced %d", len(u.got), file.Size)
	}
	return err
}

func serve(t *testing.T, h http.HandlerFunc) string {
	t.Helper()
	s := httptest.NewServer(h)
	t.Cleanup(s.Close)
	return s.URL
}

func sendFilm(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("ETag", `"1"`)
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(film))
}

func text(kind, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", kind)
		_, _ = io.WriteString(w, body)
	}
}

func newFetcher(t *testing.T, cfg fetch.Config, to *uploads) *fetch.Fetcher {
	t.Helper()
	sealer, err := crypt.NewSealer(bytes.Repeat([]byte{1}, 32), "test")
	if err != nil {
		t.Fatal(err)
	}
	return fetch.New(cfg, to, sealer)
}

// get checks an address and fetches its file. It fails the test if the address's secret shows anywhere.
func get(t *testing.T, cfg fetch.Config, address string) (name string, got []byte, err error) {
	t.Helper()
	to := &uploads{}
	f := newFetcher(t, cfg, to)
	from, name, err := f.Check(t.Context(), address+"?"+secret)
	if err == nil {
		err = f.Supply(t.Context(), model.Video{Supply: model.Supply{Fetch: &from}})
	}
	if shown := fmt.Sprint(err, name, from.Host, string(from.Sealed)); strings.Contains(shown, "s3cret") {
		t.Errorf("the secret is in %q", shown)
	}
	return name, to.got, err
}

// cutOff ends an answer after some bytes.
type cutOff struct {
	http.ResponseWriter
	left int
	then func()
}

func (c *cutOff) Write(b []byte) (int, error) {
	n, err := c.ResponseWriter.Write(b[:min(len(b), c.left)])
	if c.left -= n; n < len(b) {
		_ = http.NewResponseController(c.ResponseWriter).Flush()
		c.then()
		panic(http.ErrAbortHandler)
	}
	return n, err
}

func TestFilesArriveWholeFromServersAsTheyAre(t *testing.T) {
	for name, h := range map[string]http.HandlerFunc{
		"plain": sendFilm,
		"no ranges, and the wrong type": func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Length", fmt.Sprint(len(film)))
			text("text/html", string(film))(w, r)
		},
		"the size only in Content-Range": func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Range", fmt.Sprintf("bytes 0-%d/%d", len(film)-1, len(film)))
			w.WriteHeader(http.StatusPartialContent)
			_, _ = w.Write(film)
		},
		"answers that break off": func(w http.ResponseWriter, r *http.Request) {
			sendFilm(&cutOff{w, 25_000, func() {}}, r)
		},
		"no validator": func(w http.ResponseWriter, r *http.Request) {
			http.ServeContent(&cutOff{w, 70_000, func() {}}, r, "", time.Time{}, bytes.NewReader(film))
		},
		"a weak tag and a date": func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("ETag", `W/"1"`)
			http.ServeContent(&cutOff{w, 70_000, func() {}}, r, "", time.Unix(1e9, 0), bytes.NewReader(film))
		},
	} {
		t.Run(name, func(t *testing.T) {
			if name, got, err := get(t, onlyFirst, serve(t, h)+"/My film.mp4"); err != nil || !bytes.Equal(got, film) || name != "/My film.mp4" {
				t.Errorf("%d bytes named %q, %v", len(got), name, err)
			}
		})
	}
}

func TestARedirectGetsNeitherTheAddressNorThePassword(t *testing.T) {
	storage := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if r.Referer() != "" || r.Header.Get("Authorization") != "" || r.Method != http.MethodGet {
			t.Errorf("%s with %v", r.Method, r.Header)
		}
		w.Header().Set("Content-Disposition", `attachment; filename*=UTF-8''%C3%9Cber.mov`)
		sendFilm(w, r)
	})
	share := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if _, password, _ := r.BasicAuth(); password != "s3cret" {
			t.Errorf("password %q", password)
		}
		http.Redirect(w, r, storage, http.StatusFound)
	})
	if name, got, err := get(t, onlyFirst, strings.Replace(share, "//", "//me:s3cret@", 1)); err != nil || len(got) != len(film) || name != "Über.mov" {
		t.Errorf("%d bytes named %q, %v", len(got), name, err)
	}
}

func TestPrivateAddressesAreNotContacted(t *testing.T) {
	var asked atomic.Int64
	private := httptest.NewUnstartedServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { asked.Add(1) }))
	other, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.2:0")
	if err != nil {
		t.Fatal(err)
	}
	_ = private.Listener.Close()
	private.Listener = other
	private.Start()
	defer private.Close()
	var checked atomic.Bool
	allowed := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/later" && !checked.Swap(true) {
			sendFilm(w, r)
			return
		}
		http.Redirect(w, r, private.URL+"/?"+secret, http.StatusTemporaryRedirect)
	})
	for name, c := range map[string]struct {
		cfg     fetch.Config
		address string
	}{
		"by default":                   {fetch.Config{}, private.URL},
		"by name":                      {fetch.Config{}, strings.Replace(allowed, "127.0.0.1", "localhost", 1)},
		"outside the allowed networks": {onlyFirst, private.URL},
		"through a redirect":           {onlyFirst, allowed},
		"only after the check":         {onlyFirst, allowed + "/later"},
	} {
		if _, _, err := get(t, c.cfg, c.address); !strings.Contains(fmt.Sprint(err), "origin.fetch_networks") || asked.Load() > 0 {
			t.Errorf("%s: %v, %d requests", name, err, asked.Load())
		}
	}
}

func TestWhatIsNotAVideoFileIsRefusedWithTheReason(t *testing.T) {
	redirect := func(to string) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Location", to)
			w.WriteHeader(http.StatusFound)
		}
	}
	page := "\ufeff\n<!DOCTYPE html><title>Google Drive can't scan this file</title>" + strings.Repeat(" ", 9000)
	for _, c := range []struct {
		h    http.HandlerFunc
		want string
	}{
		{text("text/html", page), "a web page"},
		{text("video/mp4", page), "a web page"},
		{text("application/octet-stream", "#EXTM3U\nfile:///etc/passwd\n"), "a playlist"},
		{text("application/dash+xml", `<?xml version="1.0"?><MPD type="static">`), "a playlist"},
		{text("application/json", `{"error":"expired"}`), "a text"},
		{text("video/mp4", ""), "is empty"},
		{text("video/mp4", string(film)), "does not say how large"},
		{func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Encoding", "gzip")
			sendFilm(w, r)
		}, "compressed"},
		{func(w http.ResponseWriter, r *http.Request) {
			http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(append(film[:len(film):len(film)], 0)))
		}, "no room"},
		{http.NotFound, "404 Not Found"},
		{func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }, "may have expired"},
		{redirect("/again?" + secret), "more than 10 times"},
		{redirect("file:///etc/passwd"), "other than http"},
		{redirect("http://[bad?" + secret), "connection"},
	} {
		if _, got, err := get(t, onlyFirst, serve(t, c.h)); !strings.Contains(fmt.Sprint(err), c.want) || got != nil {
			t.Errorf("%v, want %q", err, c.want)
		}
	}
	untrusted := httptest.NewTLSServer(http.HandlerFunc(sendFilm))
	defer untrusted.Close()
	for address, want := range map[string]string{untrusted.URL: "certificate", "file:///etc/passwd": "such as", "film.mp4": "such as"} {
		if _, _, err := get(t, onlyFirst, address); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v, want %q", address, err, want)
		}
	}
}

func TestADownloadThatCannotResumeFailsAndMayBeRepeated(t *testing.T) {
	var version atomic.Int64
	for name, h := range map[string]http.HandlerFunc{
		"the file changes": func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("ETag", fmt.Sprintf(`"%d"`, version.Add(1)))
			http.ServeContent(&cutOff{w, 70_000, func() {}}, r, "", time.Time{}, bytes.NewReader(film))
		},
		"no ranges": func(w http.ResponseWriter, r *http.Request) {
			r.Header.Del("Range")
			sendFilm(&cutOff{w, 70_000, func() {}}, r)
		},
	} {
		if _, got, err := get(t, onlyFirst, serve(t, h)); fault.KindOf(err) != fault.Unavailable || len(got) != 70_000 {
			t.Errorf("%s: %d bytes, %v", name, len(got), err)
		}
	}
}

func TestAServerThatSendsNothingIsGivenUp(t *testing.T) {
	impatient := onlyFirst
	impatient.Idle = 50 * time.Millisecond
	for name, h := range map[string]http.HandlerFunc{
		"no answer": func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() },
		"no body": func(w http.ResponseWriter, r *http.Request) {
			sendFilm(&cutOff{w, 0, func() { <-r.Context().Done() }}, r)
		},
	} {
		if _, _, err := get(t, impatient, serve(t, h)); !strings.Contains(fmt.Sprint(err), "timed out") {
			t.Errorf("%s: %v", name, err)
		}
	}
}
