package upload_test

import (
	"bufio"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/signal"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/upload"
)

// serverEnv makes the test binary an upload server over the folder that it names. Tests here and in test/interop/tus start
// and kill it as a process.
const serverEnv = "STREAMGATE_UPLOAD_SERVER"

func TestMain(m *testing.M) {
	if dir := os.Getenv(serverEnv); dir != "" {
		if err := serve(dir); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		return
	}
	os.Exit(m.Run())
}

// serve prints its address, then `completed <path>` for each completed upload.
func serve(dir string) error {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	ev := &events{completed: func(u upload.Info) error {
		fmt.Println("completed", u.Path)
		return nil
	}}
	s, err := upload.New(upload.Config{Dir: dir, LockWait: 2 * time.Second}, ev, upload.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		return err
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	fmt.Println("listening", l.Addr())
	srv := &http.Server{Handler: s, ReadHeaderTimeout: 5 * time.Second}
	var wg sync.WaitGroup
	wg.Go(func() { _ = s.Run(ctx) })
	wg.Go(func() { <-ctx.Done(); _ = srv.Close() })
	err = srv.Serve(l)
	stop()
	wg.Wait()
	if errors.Is(err, http.ErrServerClosed) {
		return nil
	}
	return err
}

// events records the events. The functions, if set, decide the results.
type events struct {
	mu         sync.Mutex
	log        []string
	created    func(upload.Info) (model.VideoID, error)
	completed  func(upload.Info) error
	progressed func(upload.Info)
}

func (e *events) note(format string, args ...any) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.log = append(e.log, fmt.Sprintf(format, args...))
}

func (e *events) all() []string {
	e.mu.Lock()
	defer e.mu.Unlock()
	return append([]string(nil), e.log...)
}

func (e *events) Created(_ context.Context, u upload.Info) (model.VideoID, error) {
	e.note("created %q %q %q", u.Video, u.Title, u.Filename)
	if e.created != nil {
		return e.created(u)
	}
	if u.Video == "" {
		return "fresh", nil
	}
	return u.Video, nil
}

func (e *events) Progress(u upload.Info) {
	if e.progressed != nil {
		e.progressed(u)
	}
}

func (e *events) Completed(_ context.Context, u upload.Info) error {
	e.note("completed %s %d", u.Video, u.Size)
	if e.completed != nil {
		return e.completed(u)
	}
	return nil
}

func (e *events) Terminated(u upload.Info) { e.note("terminated %s", u.Video) }

// site is a running server.
type site struct {
	t      *testing.T
	server *upload.Server
	url    string
	dir    string
}

func start(t *testing.T, cfg upload.Config, ev *events) *site {
	t.Helper()
	if cfg.Dir == "" {
		cfg.Dir = t.TempDir()
	}
	if cfg.LockWait == 0 {
		cfg.LockWait = hang // on a busy machine, a replaced request can be slow to sync and release its lock
	}
	s, err := upload.New(cfg, ev, upload.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}
	h := httptest.NewServer(s)
	t.Cleanup(h.Close)
	return &site{t: t, server: s, url: h.URL, dir: cfg.Dir}
}

// do sends a tus request. Headers are pairs of name and value and replace the default ones; an empty value removes one.
func (s *site) do(method, path, body string, headers ...string) *http.Response {
	s.t.Helper()
	req, err := http.NewRequestWithContext(s.t.Context(), method, s.url+path, bodyOf(body))
	if err != nil {
		s.t.Fatal(err)
	}
	req.Header.Set("Tus-Resumable", "1.0.0")
	if method == http.MethodPatch {
		req.Header.Set("Content-Type", "application/offset+octet-stream")
	}
	for i := 0; i+1 < len(headers); i += 2 {
		if headers[i+1] == "" {
			req.Header.Del(headers[i])
			continue
		}
		req.Header.Set(headers[i], headers[i+1])
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { _ = res.Body.Close() })
	return res
}

// create creates an upload and returns its URL path.
func (s *site) create(size int, headers ...string) string {
	s.t.Helper()
	res := s.do(http.MethodPost, "/v1/uploads", "", append([]string{"Upload-Length", fmt.Sprint(size)}, headers...)...)
	if res.StatusCode != http.StatusCreated {
		s.t.Fatalf("creation: %s", res.Status)
	}
	return res.Header.Get("Location")
}

func (s *site) offset(path string) string {
	s.t.Helper()
	res := s.do(http.MethodHead, path, "")
	if res.StatusCode != http.StatusOK {
		s.t.Fatalf("HEAD: %s", res.Status)
	}
	return res.Header.Get("Upload-Offset")
}

// stalled opens a PATCH that sends only part of the announced bytes. The reader returns the server's answer.
func (s *site) stalled(path string, offset, announced int, part string) (net.Conn, *bufio.Reader) {
	s.t.Helper()
	return s.raw(fmt.Sprintf("PATCH %s HTTP/1.1\r\nHost: x\r\nTus-Resumable: 1.0.0\r\nContent-Type: application/offset+octet-stream\r\n"+
		"Upload-Offset: %d\r\nContent-Length: %d\r\n\r\n%s", path, offset, announced, part))
}

// raw sends text over a new connection.
func (s *site) raw(text string) (net.Conn, *bufio.Reader) {
	s.t.Helper()
	conn, err := (&net.Dialer{}).DialContext(s.t.Context(), "tcp", s.url[len("http://"):])
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { _ = conn.Close() })
	if err := conn.SetDeadline(time.Now().Add(hang)); err != nil {
		s.t.Fatal(err)
	}
	if _, err := io.WriteString(conn, text); err != nil {
		s.t.Fatal(err)
	}
	return conn, bufio.NewReader(conn)
}

func b64(s string) string { return base64.StdEncoding.EncodeToString([]byte(s)) }

func creatorOf(who *atomic.Value) func(context.Context) string {
	return func(context.Context) string { return who.Load().(string) }
}

func bodyOf(s string) io.Reader {
	if s == "" {
		return nil
	}
	return strings.NewReader(s)
}

// hang is the time after which a test gives up waiting.
const hang = 20 * time.Second

// onDisk waits until n bytes of an upload are in its file, synced or not.
func (s *site) onDisk(path string, n int64) {
	s.t.Helper()
	u, err := s.server.Lookup(strings.TrimPrefix(path, "/v1/uploads/"))
	if err != nil {
		s.t.Fatal(err)
	}
	tick, end := time.NewTicker(2*time.Millisecond), time.After(hang)
	defer tick.Stop()
	for {
		if info, err := os.Stat(u.Path); err == nil && info.Size() == n {
			return
		}
		select {
		case <-tick.C:
		case <-end:
			s.t.Fatalf("the file never had %d bytes", n)
		}
	}
}

// until waits until Lookup shows this offset. Unlike offset, it does not disturb the writer.
func (s *site) until(path, want string) string {
	s.t.Helper()
	tick, end := time.NewTicker(2*time.Millisecond), time.After(hang)
	defer tick.Stop()
	for {
		u, err := s.server.Lookup(strings.TrimPrefix(path, "/v1/uploads/"))
		if err != nil {
			s.t.Fatal(err)
		}
		if fmt.Sprint(u.Offset) == want {
			return want
		}
		select {
		case <-tick.C:
		case <-end:
			s.t.Fatalf("offset is %d, want %s", u.Offset, want)
		}
	}
}

func status(t *testing.T, r *bufio.Reader) int {
	t.Helper()
	res, err := http.ReadResponse(r, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	return res.StatusCode
}
