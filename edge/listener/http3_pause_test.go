package listener

import (
	"bytes"
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"net/http"
	"testing"
	"time"
)

// pausingGuard pauses a response at its second check, until it gets a verdict.
type pausingGuard struct {
	checks  int
	paused  chan struct{}
	verdict chan error
}

func (g *pausingGuard) Check() error {
	if g.checks++; g.checks != 2 {
		return nil
	}
	return Paused{Wait: func() error {
		g.paused <- struct{}{}
		return <-g.verdict
	}}
}

func (*pausingGuard) Deadline(int64) time.Time { return time.Now().Add(testTimeout) }
func (*pausingGuard) OnCut(func())             {}

func TestPausedResponseContinuesOrIsResetAndBlocksNoOther(t *testing.T) {
	body := make([]byte, 4*checkEvery)
	_, _ = rand.NewChaCha8([32]byte{}).Read(body) // never fails
	h, l := listen(t, nil)
	guards, sent := make(chan *pausingGuard, 1), make(chan int64, 1)
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() {
		done <- l.Serve(ctx, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path != "/segment" {
				return
			}
			s, _ := TakeStream(w)
			n, err := s.Send(w, http.StatusOK, new(Fields), body, <-guards)
			if sent <- n; err != nil {
				s.Reset()
				return
			}
			s.Close()
		}))
	}()
	t.Cleanup(func() { cancel(); <-done })
	client := h.transports()["h3"]
	for _, verdict := range []error{nil, errors.New("sold")} {
		g := &pausingGuard{paused: make(chan struct{}), verdict: make(chan error)}
		guards <- g
		resp, err := client.RoundTrip(h.request("/segment"))
		if err != nil {
			t.Fatal(err)
		}
		<-g.paused
		if _, err := read(client.RoundTrip(h.request("/other"))); err != nil {
			t.Errorf("another request on the connection: %v", err)
		}
		g.verdict <- verdict
		got, err := io.ReadAll(resp.Body)
		_ = resp.Body.Close()
		switch n := <-sent; {
		case verdict == nil && (err != nil || !bytes.Equal(got, body) || n != int64(len(body))):
			t.Errorf("continued: sent %d bytes, received %d, %v", n, len(got), err)
		case verdict != nil && (err == nil || n > checkEvery+leadBytes || int64(len(got)) > n):
			t.Errorf("ended: sent %d bytes, received %d, %v", n, len(got), err)
		}
	}
}
