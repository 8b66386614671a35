package lane

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/net/tcptune"
)

var timeouts = Timeouts{Header: 2 * time.Second, Body: 3 * time.Second, Starved: time.Minute}

// fakeNode is a real HTTP/2 server behind pipes, so that tests run in simulated time.
type fakeNode struct {
	t           *testing.T
	lane        *Lane
	accepted    chan net.Conn
	connections atomic.Int32
	frozen      atomic.Bool
}

func startNode(t *testing.T, cfg Config, advice string) *fakeNode {
	n := &fakeNode{t: t, accepted: make(chan net.Conn)}
	server := &httptest.Server{Listener: n, EnableHTTP2: true, Config: &http.Server{Handler: respond(advice)}}
	server.StartTLS()

	cfg.TLS = &tls.Config{InsecureSkipVerify: true}
	cfg.Activity = cmp.Or(cfg.Activity, NewActivity())
	n.lane = New(cfg)
	n.lane.dial = func(context.Context, string, string) (net.Conn, error) {
		near, far := net.Pipe()
		t.Cleanup(func() { near.Close() })
		n.connections.Add(1)
		n.accepted <- freezable{far, &n.frozen}
		return near, nil
	}
	return n
}

func (n *fakeNode) Addr() net.Addr { return &net.TCPAddr{} }
func (n *fakeNode) Close() error   { return nil }

func (n *fakeNode) Accept() (net.Conn, error) {
	select {
	case c := <-n.accepted:
		return c, nil
	case <-n.t.Context().Done():
		return nil, net.ErrClosed
	}
}

type freezable struct {
	net.Conn
	frozen *atomic.Bool
}

func (f freezable) Write(p []byte) (int, error) {
	if f.frozen.Load() {
		return len(p), nil
	}
	return f.Conn.Write(p)
}

func respond(advice string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		pause := func(d time.Duration) {
			select {
			case <-time.After(d):
			case <-r.Context().Done():
			}
		}
		send := func(bytes int) {
			_, _ = w.Write(make([]byte, bytes))
			_ = http.NewResponseController(w).Flush()
		}

		w.Header().Set(tcptune.SpreadHeader, advice)
		switch r.URL.Path {
		case "/late":
			pause(20 * time.Second)
		case "/hangs":
			pause(time.Hour)
		case "/stalls":
			send(1)
			pause(time.Hour)
		case "/video", "/chatter":
			for range 100 {
				send(map[string]int{"/video": 10_000, "/chatter": 10}[r.URL.Path])
				pause(time.Second)
			}
		}
	}
}

func (n *fakeNode) get(path string) error {
	req, _ := http.NewRequestWithContext(n.t.Context(), http.MethodGet, "https://node:443"+path, nil)
	resp, err := n.lane.Do(req, timeouts)
	if err != nil {
		return err
	}
	defer resp.Body.Close()

	_, err = io.Copy(io.Discard, resp.Body)
	return err
}

func TestRequestEndsOnlyWhenItsNodeFallsSilent(t *testing.T) {
	const s = time.Second
	for _, c := range []struct {
		name, path, beside string
		relay              bool
		freezes            time.Duration
		ends               time.Duration
		err                error
	}{
		{name: "no header", path: "/hangs", ends: 2 * s, err: ErrSilent},
		{name: "body stops", path: "/stalls", ends: 3 * s, err: ErrSilent},
		{name: "slow body", path: "/video", ends: 100 * s},
		{name: "small messages", path: "/chatter", ends: 100 * s},
		{name: "behind video", path: "/late", beside: "/video", ends: 20 * s},
		{name: "beside small messages", path: "/late", beside: "/chatter", ends: 2 * s, err: ErrSilent},
		{name: "starved", path: "/hangs", beside: "/video", ends: 60 * s, err: ErrSilent},
		{name: "freezes", path: "/late", beside: "/video", freezes: 5*s + 1, ends: 7 * s, err: ErrSilent},
		{name: "relay waits for its origin", path: "/late", relay: true, ends: 20 * s},
		{name: "relay freezes", path: "/stalls", relay: true, freezes: 5*s + 1, ends: 8 * s, err: ErrSilent},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var cfg Config
				if c.relay {
					cfg.RelayPing = time.Second
				}
				n := startNode(t, cfg, "false")
				go n.get(c.beside)
				synctest.Wait()
				if c.freezes > 0 {
					time.AfterFunc(c.freezes, func() { n.frozen.Store(true) })
				}

				begun := time.Now()
				if err := n.get(c.path); !errors.Is(err, c.err) || time.Since(begun) != c.ends {
					t.Errorf("%v after %v, want %v after %v", err, time.Since(begun), c.err, c.ends)
				}
			})
		})
	}
}

func TestVideoOnAnotherLaneExcusesALateAnswer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		shared := Config{Activity: NewActivity()}
		go startNode(t, shared, "").get("/video")

		if err := startNode(t, shared, "").get("/late"); err != nil {
			t.Error(err)
		}
	})
}

func TestConnectionsAreAddedGraduallyIfTheNodeAdvisesIt(t *testing.T) {
	for advice, want := range map[string]int32{"false": 1, "": 1, "true": 8} {
		synctest.Test(t, func(t *testing.T) {
			n := startNode(t, Config{}, advice)
			if err := errors.Join(n.get("/"), n.get("/")); err != nil || n.connections.Load() != 1 {
				t.Fatalf("%q, one request at a time: %d connections, %v", advice, n.connections.Load(), err)
			}

			for step := range int32(10) {
				for range 3 {
					go n.get("/video")
					synctest.Wait()
				}
				if got := n.connections.Load(); got != min(step+2, want) {
					t.Errorf("%q, step %d: %d connections", advice, step, got)
				}
				time.Sleep(500 * time.Millisecond)
			}
		})
	}
}
