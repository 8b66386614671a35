package upload_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// senders is a server to which different creators upload.
type senders struct {
	*site
	who atomic.Value
}

func startSenders(t *testing.T, cfg upload.Config) *senders {
	s := &senders{}
	cfg.Creator = creatorOf(&s.who)
	s.site = start(t, cfg, &events{})
	return s
}

// want creates an upload, and returns its path and the body of the answer.
func (s *senders) want(status int, creator, video string, size int) (path, body string) {
	s.t.Helper()
	s.who.Store(creator)
	res := s.do("POST", "/v1/uploads", "", append(to(video), "Upload-Length", fmt.Sprint(size))...)
	raw, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != status {
		s.t.Fatalf("%d bytes from %s: %s %s, want %d; %v", size, creator, res.Status, raw, status, err)
	}
	return res.Header.Get("Location"), string(raw)
}

func TestGuestsGetOnlyAShareOfTheSlots(t *testing.T) {
	s := startSenders(t, upload.Config{MaxUploads: 10})
	for i := range 5 {
		s.want(201, fmt.Sprint("link:", i), fmt.Sprint("v", i), 1)
	}
	s.want(201, "test", "t1", 1)
	s = startSenders(t, upload.Config{MaxUploads: 10, Dir: s.dir}) // the shares survive a restart
	if _, body := s.want(429, "link:5", "v5", 1); !strings.Contains(body, "upload links have reached their limit of 5 uploads") {
		t.Error(body)
	}
	s.want(429, "test", "t2", 1)
	s.want(201, "link:4", "v4", 1) // a visitor can still start over
	for i := range 4 {
		s.want(201, "admin", fmt.Sprint("a", i), 1)
	}
}

func TestGuestsGetOnlyAShareOfTheDisk(t *testing.T) {
	var free atomic.Int64
	free.Store(1100)
	errs, logged := observer.New(zap.ErrorLevel)
	s := startSenders(t, upload.Config{Log: zap.New(errs), MinFree: 100, Free: func() (int64, error) { return free.Load(), nil }})
	if _, body := s.want(507, "link:1", "v1", 251); !strings.Contains(body, "250 are available") {
		t.Error(body)
	}
	first, _ := s.want(201, "link:1", "v1", 250)
	s.patch(first, 0, strings.Repeat("x", 250)) // bytes that have arrived count as before
	free.Add(-250)
	s.want(201, "link:2", "v2", 250)
	s.want(507, "link:3", "v3", 1)
	s.want(507, "test", "t", 101)
	s.want(201, "test", "t", 100)
	if logged.Len() > 0 {
		t.Errorf("guests caused errors in the log: %v", logged.All())
	}
	s.want(507, "admin", "a", 401)
	s.want(201, "admin", "a", 400)
}

func TestLinkReplacesOnlyItsOwnUnfinishedUpload(t *testing.T) {
	s := startSenders(t, upload.Config{})
	s.want(201, "link:1", "v", 1)
	team, _ := s.want(201, "admin", "v", 1)
	s.want(409, "link:1", "v", 1)
	own, _ := s.want(201, "link:2", "w", 1)
	s.patch(own, 0, "x")
	s.want(409, "link:2", "w", 1)
	s.has(team, own)
}

func TestTricklingDoesNotKeepAGuestsReservation(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	began := time.Now()
	var ahead atomic.Int64
	s := startSenders(t, upload.Config{Expiry: time.Hour, Now: func() time.Time { return began.Add(time.Duration(ahead.Load())) }})
	const size, part = 1 << 20, 10 * 16 << 10 // a part earns ten seconds
	paths := map[string]string{}
	for _, who := range []string{"admin", "test", "link:fast", "link:slow"} {
		paths[who], _ = s.want(201, who, strings.TrimPrefix(who, "link:"), size)
	}
	ahead.Store(int64(59 * time.Minute))
	for who, body := range map[string]string{"admin": "x", "test": "x", "link:fast": strings.Repeat("x", part)} {
		s.who.Store(who)
		if got := s.patch(paths[who], 0, body); got != http.StatusNoContent {
			t.Fatalf("%s: %d", who, got)
		}
	}
	s.who.Store("link:slow")
	_, answer := s.stalled(paths["link:slow"], 0, size, "x")
	s.onDisk(paths["link:slow"], 1)
	ahead.Store(int64(time.Hour + 5*time.Second))
	s.server.Sweep(t.Context())
	s.has(paths["admin"], paths["link:fast"])
	if got := status(t, answer); got != http.StatusGone {
		t.Errorf("the open request got %d", got)
	}
}

func TestUploadExpiresWithItsLink(t *testing.T) {
	began := time.Now()
	var ahead atomic.Int64
	s := startSenders(t, upload.Config{Expiry: 24 * time.Hour, Now: func() time.Time { return began.Add(time.Duration(ahead.Load())) }})
	team, _ := s.want(201, "admin", "v", 1)
	h := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.server.ServeHTTP(w, r.WithContext(upload.WithSender(r.Context(), upload.Sender{Until: began.Add(time.Hour)})))
	}))
	defer h.Close()
	s.url = h.URL
	link, _ := s.want(201, "link:1", "w", 1)
	ahead.Store(int64(59 * time.Minute))
	s.server.Sweep(t.Context())
	s.has(team, link)
	ahead.Store(int64(61 * time.Minute))
	s.server.Sweep(t.Context())
	s.has(team)
}
