package dispatch

import (
	"bytes"
	"context"
	"crypto/tls"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/origin/media/probe"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/origin/rest"
)

func TestMain(m *testing.M) {
	sandbox.Enter() // the sandbox starts this binary again
	os.Exit(m.Run())
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// service gives chunks to worker-1.
func service(t *testing.T, box encode.Runner) *Service {
	t.Helper()
	enc, err := encode.New(encode.Config{Preset: "ultrafast", Threads: 1}, box)
	must(t, err)
	s, err := New(Config{Encoder: enc, Build: "any", Log: zap.NewNop(),
		Name:  func(*tls.ConnectionState) model.NodeName { return "worker-1" },
		Offer: func(model.NodeName, TaskRequest, Transcoder, func()) func() { return func() {} }})
	must(t, err)
	return s
}

// unmade is a chunk that nobody has made.
func unmade(t *testing.T) encode.Job {
	t.Helper()
	source := filepath.Join(t.TempDir(), "source")
	must(t, os.WriteFile(source, []byte("x"), 0o600))
	p := model.Plan{Source: model.Source{FrameNum: 25, FrameDen: 1}, GOP: 50, KeyWindow: 2, Frames: 100,
		Renditions: []model.Rendition{{Name: "144p", Kind: model.VideoRendition, Width: 256, Height: 144}},
		Chunks:     []model.Chunk{{Count: 100, Segments: 2}}}
	return encode.Job{Source: source, Dir: t.TempDir(), Plan: p, Chunk: p.Chunks[0]}
}

// response sets its deadlines slowly. A real one panics if that happens after its request, which ends the process.
type response struct {
	*httptest.ResponseRecorder
	t       *testing.T
	written func()
	over    bool
}

func (r *response) SetReadDeadline(time.Time) error  { return r.deadline() }
func (r *response) SetWriteDeadline(time.Time) error { return r.deadline() }

func (r *response) deadline() error {
	time.Sleep(time.Second)
	if r.over {
		r.t.Error("the response was used after its request")
	}
	return nil
}

func (r *response) Write(b []byte) (int, error) {
	r.written()
	return len(b), nil
}

// reader calls a function when it is read.
type reader func()

func (r reader) Read([]byte) (int, error) { r(); return 0, io.EOF }

func TestResponseIsNotUsedAfterItsRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, job := service(t, struct{ encode.Runner }{}), unmade(t)
		for name, h := range map[string]rest.Handler{"GET": s.leased(s.source), "PUT": s.leased(s.result)} {
			l := s.open("worker-1", job, func(encode.Progress) {})
			req := httptest.NewRequest(name, "/", reader(l.cancel)) // the lease ends during the request
			req.SetPathValue("lease", l.id)
			w := &response{ResponseRecorder: httptest.NewRecorder(), t: t, written: l.cancel}
			if err := h(w, req); name == "PUT" && fault.KindOf(err) != fault.Unavailable {
				t.Errorf("%s: %v", name, err)
			}
			w.over = true
			time.Sleep(2 * time.Second) // in the bubble, so longer than a deadline takes
			s.close(l)
		}
	})
}

func TestWorkerLosesAChunkThatItNeverFinishes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, job := service(t, struct{ encode.Runner }{}), unmade(t)
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		o := &offer{s: s, worker: "worker-1", taken: make(chan *lease), gone: ctx.Done()}
		ended := make(chan error, 1)
		go func() { ended <- o.RunChunk(ctx, job, func(encode.Progress) {}) }()
		l := <-o.taken
		for moved := range 2 * int64(maxRun/leaseTime) {
			l.renew(Report{Moved: moved + 1}, leaseTime)
			select {
			case err := <-ended:
				if fault.KindOf(err) != fault.Internal { // Unavailable would count as a lost machine
					t.Error(err)
				}
				return
			case <-time.After(leaseTime - time.Second):
			}
		}
		t.Error("it still has the chunk")
	})
}

func TestWorkerGetsTheNextChunkIfTheSourceOfOneIsMissing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, job := service(t, struct{ encode.Runner }{}), unmade(t)
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		chunks := 0
		s.cfg.Offer = func(_ model.NodeName, _ TaskRequest, on Transcoder, used func()) func() {
			chunks++
			missing := chunks == 1
			go func() {
				defer used()
				if !missing {
					_ = on.RunChunk(ctx, job, func(encode.Progress) {})
				}
			}()
			return func() {}
		}
		asked, got := time.Now(), httptest.NewRecorder()
		must(t, s.ask(got, httptest.NewRequest(http.MethodPost, "/chunks", strings.NewReader(`{"build": "any", "marks": true, "wait_seconds": 20}`))))
		if took := time.Since(asked); got.Code != http.StatusOK || took > 2*time.Second {
			t.Errorf("status %d after %v", got.Code, took)
		}
	})
}

func TestWorkerThatWouldLeaveTracedVideosUnmarkedIsRefused(t *testing.T) {
	poll := httptest.NewRequest(http.MethodPost, "/chunks", strings.NewReader(`{"wait_seconds": 20}`))
	if err := new(Service).ask(httptest.NewRecorder(), poll); fault.FieldOf(err) != "marks" {
		t.Errorf("got %v, want a refusal", err)
	}
}

func TestStoredChunkIsNotReceivedAgain(t *testing.T) {
	path := filepath.Join(t.TempDir(), "a.mp4")
	if out, err := exec.Command("ffmpeg", append(strings.Fields("-v error -f lavfi -i testsrc2=s=256x144:r=30:d=2 -c:v libx264 -preset ultrafast -pix_fmt yuv420p"), path)...).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	box, err := sandbox.New(t.Context(), sandbox.NewMetrics(nil))
	must(t, err)
	pr, err := probe.New(probe.Config{}, box)
	must(t, err)
	src, err := pr.Run(t.Context(), path)
	must(t, err)
	p, err := ladder.Plan(src, ladder.Config{MaxHeight: 144})
	must(t, err)

	s := service(t, box)
	job := encode.Job{Source: path, Dir: t.TempDir(), Plan: p, Chunk: p.Chunks[0]}
	must(t, s.cfg.Encoder.RunChunk(t.Context(), job, nil))
	var sent bytes.Buffer
	must(t, encode.Send(&sent, job))
	job.Dir = t.TempDir()
	l := s.open("worker-1", job, func(encode.Progress) {})
	defer s.close(l)
	put := func(body io.Reader) error {
		req := httptest.NewRequest(http.MethodPut, "/", body)
		req.SetPathValue("lease", l.id)
		return s.leased(s.result)(httptest.NewRecorder(), req)
	}
	must(t, put(&sent))
	if err := put(strings.NewReader("")); fault.KindOf(err) != fault.NotFound {
		t.Errorf("second result: %v", err)
	}
	if !s.cfg.Encoder.Finished(job) {
		t.Error("the second result deleted the first")
	}
}

// RunChunk closes a lease a moment after it has ended.
func TestEndedLeaseIsRefusedBeforeItIsClosed(t *testing.T) {
	s := service(t, struct{ encode.Runner }{})
	l := s.open("worker-1", encode.Job{}, func(encode.Progress) {})
	defer s.close(l)
	report := func() error {
		req := httptest.NewRequest(http.MethodPost, "/", strings.NewReader("{}"))
		req.SetPathValue("lease", l.id)
		return s.leased(s.report)(httptest.NewRecorder(), req)
	}
	must(t, report())
	l.end(fault.New("test", fault.Corrupt, "wrong chunk"))
	if err := report(); err == nil || fault.KindOf(err) != fault.NotFound {
		t.Errorf("report after the end: %v", err)
	}
}
