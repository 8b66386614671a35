package upload_test

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/origin/ingest/upload"
)

func TestNewRequestReplacesADeadConnection(t *testing.T) {
	s := start(t, upload.Config{}, &events{})
	up := s.create(10)
	_, answer := s.stalled(up, 0, 10, "1234")
	s.onDisk(up, 4)
	// The server has not noticed that the first connection is dead.
	if got := s.offset(up); got != "4" {
		t.Fatalf("offset %s", got)
	}
	if res := s.do("PATCH", up, "567890", "Upload-Offset", "4"); res.StatusCode != 204 {
		t.Fatal(res.Status)
	}
	if got := status(t, answer); got != 423 {
		t.Errorf("replaced request: %d", got)
	}
	if got := s.offset(up); got != "10" {
		t.Errorf("offset %s", got)
	}
}

// Over HTTP/1.1 the body of a refused request is read before the answer is written.
func TestRefusedPatchIsAnsweredBeforeItsBodyArrives(t *testing.T) {
	s := start(t, upload.Config{}, &events{})
	up := s.create(10)
	_, answer := s.stalled(up, 3, 7, "12")
	if got := status(t, answer); got != http.StatusConflict {
		t.Errorf("got %d", got)
	}
}

func TestSecondWriterIsRefusedWhileTheFirstCannotStop(t *testing.T) {
	entered, leave := make(chan struct{}), make(chan struct{})
	ev := &events{completed: func(upload.Info) error { close(entered); <-leave; return nil }}
	s := start(t, upload.Config{LockWait: 50 * time.Millisecond}, ev)
	up := s.create(1)
	_, answer := s.stalled(up, 0, 1, "x")
	<-entered
	for _, method := range []string{"PATCH", "HEAD", "DELETE"} {
		if res := s.do(method, up, "", "Upload-Offset", "1"); res.StatusCode != http.StatusLocked {
			t.Errorf("%s: %s", method, res.Status)
		}
	}
	close(leave)
	if got := status(t, answer); got != 204 {
		t.Errorf("first writer: %d", got)
	}
	if got := s.offset(up); got != "1" {
		t.Errorf("offset %s", got)
	}
}

func TestCutConnectionKeepsReceivedBytes(t *testing.T) {
	s := start(t, upload.Config{}, &events{})
	up := s.create(10)
	conn, _ := s.stalled(up, 0, 10, "1234567")
	// The bytes are in the socket before the close, so the server receives both.
	if err := conn.Close(); err != nil {
		t.Fatal(err)
	}
	at := s.until(up, "7")
	if res := s.do("PATCH", up, "890", "Upload-Offset", at); res.StatusCode != 204 {
		t.Fatal(res.Status)
	}
	id := strings.TrimPrefix(up, "/v1/uploads/")
	u, err := s.server.Lookup(id)
	if err != nil {
		t.Fatal(err)
	}
	if data, err := os.ReadFile(u.Path); err != nil || string(data) != "1234567890" {
		t.Errorf("bytes %q, %v", data, err)
	}
}

func TestIdlePatchIsEnded(t *testing.T) {
	s := start(t, upload.Config{Idle: 50 * time.Millisecond}, &events{})
	up := s.create(10)
	_, answer := s.stalled(up, 0, 10, "12")
	if got := status(t, answer); got != http.StatusRequestTimeout {
		t.Errorf("got %d", got)
	}
	if got := s.offset(up); got != "2" {
		t.Errorf("offset %s", got)
	}
}

// late is a response that fails the test if its deadline is set after its handler has returned. Over HTTP/2 that would
// crash the process.
type late struct {
	*httptest.ResponseRecorder
	t              *testing.T
	stopped, ended chan struct{}
}

func (l late) SetReadDeadline(at time.Time) error {
	if at.After(time.Now()) {
		return nil
	}
	close(l.stopped)
	select {
	case <-l.ended:
		l.t.Error("the handler ended while its request was being stopped")
	case <-time.After(100 * time.Millisecond): // long enough for a handler that does not wait
	}
	return nil
}

// lastBytes is a body whose client disconnects with the last byte.
type lastBytes struct {
	r       io.Reader
	gone    func()
	stopped chan struct{}
}

func (l lastBytes) Read(p []byte) (int, error) {
	n, err := l.r.Read(p)
	if err != nil {
		l.gone()
		<-l.stopped
	}
	return n, err
}

func TestDisconnectWithTheLastByteDoesNotCrashTheServer(t *testing.T) {
	s := start(t, upload.Config{}, &events{})
	up := s.create(3)
	ctx, cancel := context.WithCancel(t.Context())
	w := late{httptest.NewRecorder(), t, make(chan struct{}), make(chan struct{})}
	r := httptest.NewRequestWithContext(ctx, http.MethodPatch, up, lastBytes{strings.NewReader("123"), cancel, w.stopped})
	for k, v := range map[string]string{"Tus-Resumable": "1.0.0", "Upload-Offset": "0", "Content-Type": "application/offset+octet-stream"} {
		r.Header.Set(k, v)
	}
	s.server.ServeHTTP(w, r)
	close(w.ended)
	if got := s.offset(up); got != "3" {
		t.Errorf("offset %s", got)
	}
}
