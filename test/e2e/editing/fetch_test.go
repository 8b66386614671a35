package editing

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const signature = "signature=only-for-the-creator"

// fileServer has a film at /Knots.mp4, and a page at any other path. While slow is set, it sends the film's second half
// byte by byte.
type fileServer struct {
	*httptest.Server
	slow atomic.Bool
}

func serveFilm(t *testing.T, film []byte) *fileServer {
	f := &fileServer{}
	f.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/Knots.mp4" || r.URL.RawQuery != signature {
			fmt.Fprint(w, "<!doctype html><title>Sign in</title>")
			return
		}
		w.Header().Set("Content-Length", fmt.Sprint(len(film)))
		sent, _ := w.Write(film[:len(film)/2])
		for pace := time.Tick(100 * time.Millisecond); f.slow.Load() && r.Context().Err() == nil; sent++ {
			_, _ = w.Write(film[sent : sent+1])
			_ = http.NewResponseController(w).Flush()
			<-pace
		}
		_, _ = w.Write(film[sent:])
	}))
	t.Cleanup(func() {
		f.slow.Store(false)
		f.Close()
	})
	return f
}

func TestTheOriginFetchesAFileWhereTheOperatorAllowsIt(t *testing.T) {
	s := start(t)
	film, err := os.ReadFile(short.Make(t, "film.mp4"))
	s.must(err)
	files := serveFilm(t, film)
	address := files.URL + "/Knots.mp4?" + signature
	s.refuses("origin.fetch_networks", "upload", address)

	s.origin.Config.Origin.FetchNetworks = []string{"127.0.0.1/32"}
	s.crash()
	s.refuses("a web page", "upload", files.URL+"/share?"+signature)
	testKey := s.key(map[string]any{"name": "test", "scopes": []string{"videos:write"}, "test": true})
	if resp, body := s.send(http.MethodPost, "/v1/uploads:fetch", testKey, map[string]string{"url": address}); resp.StatusCode != http.StatusForbidden {
		t.Errorf("a test key: %s %s", resp.Status, body)
	}
	var list struct{ Videos []json.RawMessage }
	if s.call(http.MethodGet, "/v1/videos", nil, &list); len(list.Videos) > 0 {
		t.Errorf("refusals have left %s", list.Videos)
	}

	id := s.video("upload", address, "--gate", s.write("gate.json", model.PublicGate), "--wait")
	s.video("publish", id)
	short.Check(t, s.playlist(id), 0, 300)
	if v := s.get(id); v.Title != "Knots" || v.Fetch != nil {
		t.Errorf("title %q, fetch %v", v.Title, v.Fetch)
	}
	s.video("replace", id, address)
	s.await("the video has its second file", id, func(v model.Video) bool { return v.Manifest.Number() == 2 })

	files.slow.Store(true)
	halfway := func() string {
		var made model.Video
		s.call(http.MethodPost, "/v1/uploads:fetch", map[string]string{"url": address}, &made)
		wait.Eventually(t, "half of the file has arrived", func(context.Context) error {
			var p struct{ Percent float64 }
			if s.call(http.MethodGet, "/v1/videos/"+string(made.ID)+"/progress", nil, &p); p.Percent < 4.9 || p.Percent > 6 {
				return fmt.Errorf("%v %% of all steps", p.Percent)
			}
			return nil
		})
		return string(made.ID)
	}
	cancelled := halfway()
	s.video("cancel-upload", cancelled)
	s.await("the fetch has ended", cancelled, func(v model.Video) bool { return v.State == model.Failed && strings.Contains(v.Reason, "cancelled") })
	s.video("delete", halfway())
	s.leavesNoClearFile()

	interrupted := halfway()
	if shown := s.video("show", interrupted, "--json") + s.video("list", "--json"); !strings.Contains(shown, `"host"`) || strings.Contains(shown, "sealed") {
		t.Errorf("the API shows %s", shown)
	}
	s.origin.Kill()
	s.mustNotHave(signature, s.origin.Config.Node.DataDir, s.origin.Log)
	files.slow.Store(false)
	s.must(s.Start(t.Context()))
	s.settled(interrupted)
	short.Check(t, s.download(interrupted), 0, 300)
	s.leavesNoClearFile()
}

func TestAFetchWaitsForItsServerAndKeepsWhatHasArrived(t *testing.T) {
	s := start(t, func(_ *studio, o *conf.Origin) { o.FetchNetworks = []string{"127.0.0.1/32"} })
	film, err := os.ReadFile(short.Make(t, "film.mp4"))
	s.must(err)

	// The server demands a cookie, has no validator, and breaks each whole download at 90 %.
	var isBack atomic.Bool
	var downloads atomic.Int64
	files := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch _, err := r.Cookie("guest"); {
		case r.URL.Path == "/token":
			http.SetCookie(w, &http.Cookie{Name: "guest", Value: "1"})
			http.Redirect(w, r, "/file", http.StatusFound)
		case err != nil:
			w.WriteHeader(http.StatusForbidden)
		case r.Header.Get("Range") == "bytes=0-":
			downloads.Add(1)
			w.Header().Set("Content-Disposition", `attachment; filename="Le%C3%A7on%203.mp4"`)
			w.Header().Set("Content-Length", fmt.Sprint(len(film)))
			_, _ = w.Write(film[:len(film)*9/10])
		case isBack.Load():
			http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(film))
		default:
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	defer files.Close()

	var made model.Video
	s.call(http.MethodPost, "/v1/uploads:fetch", map[string]string{"url": files.URL + "/token"}, &made)
	id := string(made.ID)
	wait.Eventually(t, "the progress says why it waits", func(context.Context) error {
		var p struct{ Waiting string }
		if s.call(http.MethodGet, "/v1/videos/"+id+"/progress", nil, &p); !strings.Contains(p.Waiting, "answered 503") {
			return fmt.Errorf("it says %q", p.Waiting)
		}
		return nil
	})

	isBack.Store(true)
	s.settled(id)
	short.Check(t, s.download(id), 0, 300)
	if title := s.get(id).Title; title != "Leçon 3" || downloads.Load() != 2 {
		t.Errorf("title %q after %d downloads, want one for the check and one for the file", title, downloads.Load())
	}
}

// mustNotHave looks for a secret in the beginning of all files below some paths. Databases preallocate the rest.
func (s *studio) mustNotHave(secret string, paths ...string) {
	head := make([]byte, 4<<20)
	for _, root := range paths {
		s.must(filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
			if err != nil || !d.Type().IsRegular() {
				return err
			}
			f, err := os.Open(path)
			if err != nil {
				return err
			}
			if n, _ := f.ReadAt(head, 0); bytes.Contains(head[:n], []byte(secret)) { // most files end sooner
				s.t.Errorf("%s has the secret", path)
			}
			return f.Close()
		}))
	}
}
