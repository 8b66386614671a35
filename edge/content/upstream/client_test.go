package upstream_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

var data = bytes.Repeat([]byte("0123456789abcdef"), 20_000)

// serves responds with b and supports ranges.
func serves(b []byte) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(b))
	}
}

// breaksOff sends n bytes of b and resets the stream.
func breaksOff(b []byte, n int) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Length", fmt.Sprint(len(b)))
		_, _ = w.Write(b[:n])
		_ = http.NewResponseController(w).Flush()
		panic(http.ErrAbortHandler)
	}
}

// hangs sends nothing until the request is cancelled.
func hangs(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }

func refuses(k fault.Kind) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		fault.WriteProblem(w, fault.ProblemOf(fault.New("origin", k, "because")))
	}
}

func TestNextOriginIsTriedWhenOneFails(t *testing.T) {
	for name, first := range map[string]http.HandlerFunc{
		"works":              serves(data),
		"unavailable":        refuses(fault.Unavailable),
		"busy":               refuses(fault.TooMany),
		"internal error":     refuses(fault.Internal),
		"not found":          refuses(fault.NotFound),
		"breaks off":         breaksOff(data, 100_000),
		"breaks off at once": breaksOff(data, 0),
		"too short":          func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(data[:1000]) },
		"hangs":              hangs,
		"redirects": func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, "https://elsewhere.invalid/", http.StatusFound)
		},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := newCluster(t)
			cluster.origin("origin-1", first)
			cluster.origin("origin-2", serves(data))
			var got bytes.Buffer
			if err := fetch(t.Context(), cluster.impatientClient(), leafOf(t, data), &got); err != nil || !bytes.Equal(got.Bytes(), data) {
				t.Fatalf("%d bytes, %v", got.Len(), err)
			}
		})
	}
}

func TestCancelledTargetIsTriedAgainWhenTheWinnerBreaksOff(t *testing.T) {
	cluster := newCluster(t)
	hedged := make(chan struct{})
	cluster.origin("origin-1", func(rw http.ResponseWriter, r *http.Request) {
		select {
		case <-hedged:
			breaksOff(data, 0)(rw, r)
		case <-r.Context().Done():
		}
	})
	var once atomic.Bool
	cluster.origin("origin-2", func(rw http.ResponseWriter, r *http.Request) {
		if once.CompareAndSwap(false, true) {
			close(hedged)
			hangs(rw, r)
			return
		}
		serves(data)(rw, r)
	})
	var got bytes.Buffer
	if err := fetch(t.Context(), cluster.impatientClient(), leafOf(t, data), &got); err != nil || !bytes.Equal(got.Bytes(), data) {
		t.Fatalf("%d bytes, %v", got.Len(), err)
	}
}

func TestMissingBlockIsNotFound(t *testing.T) {
	cluster := newCluster(t)
	cluster.origin("origin-1", refuses(fault.NotFound))
	cluster.origin("origin-2", refuses(fault.NotFound))
	if err := fetch(t.Context(), cluster.client(), leafOf(t, data), io.Discard); fault.KindOf(err) != fault.NotFound {
		t.Fatal(err)
	}
	if err := fetch(t.Context(), newCluster(t).client(), leafOf(t, data), io.Discard); fault.KindOf(err) != fault.Unavailable {
		t.Fatalf("without origins: %v", err)
	}
}

func TestOriginWithWrongBytesIsAvoided(t *testing.T) {
	cluster := newCluster(t)
	wrong := append([]byte{data[0] ^ 1}, data[1:]...)
	bad := cluster.origin("origin-1", serves(wrong))
	cluster.origin("origin-2", serves(data))
	c := cluster.client()
	if err := fetch(t.Context(), c, leafOf(t, data), io.Discard); fault.KindOf(err) != fault.Corrupt {
		t.Fatalf("wrong bytes: %v", err)
	}
	for range 3 {
		var got bytes.Buffer
		if err := fetch(t.Context(), c, leafOf(t, data), &got); err != nil || !bytes.Equal(got.Bytes(), data) {
			t.Fatalf("%d bytes, %v", got.Len(), err)
		}
	}
	if n := bad.requests.Load(); n != 1 {
		t.Errorf("it got %d requests", n)
	}
}

func TestTooLongBlockIsCorrupt(t *testing.T) {
	cluster := newCluster(t)
	cluster.origin("origin-1", serves(append(bytes.Clone(data), 'x')))
	if err := fetch(t.Context(), cluster.client(), leafOf(t, data), io.Discard); fault.KindOf(err) != fault.Corrupt {
		t.Fatal(err)
	}
}

func TestInvalidBlocksAreNotRequested(t *testing.T) {
	cluster := newCluster(t)
	o := cluster.origin("origin-1", serves(data))
	c := cluster.client()
	for name, leaf := range map[string]model.Leaf{
		"too large": {CID: leafOf(t, data).CID, Size: 3 << 20},
		"negative":  {CID: leafOf(t, data).CID, Size: -1},
		"no CID":    {CID: "../../etc/passwd", Size: 10},
		"empty":     {},
	} {
		if err := fetch(t.Context(), c, leaf, io.Discard); err == nil {
			t.Errorf("%s: no error", name)
		}
	}
	if o.requests.Load() != 0 {
		t.Error("the origin got a request")
	}
}

// limited fails when it has received more than n bytes.
type limited struct{ n int }

func (b *limited) Write(p []byte) (int, error) {
	if b.n -= len(p); b.n < 0 {
		return 0, fault.New("reader", fault.Corrupt, "too many bytes")
	}
	return len(p), nil
}

func TestErrorOfTheSinkEndsTheFetch(t *testing.T) {
	cluster := newCluster(t)
	cluster.origin("origin-1", serves(data))
	second := cluster.origin("origin-2", serves(data))
	if err := fetch(t.Context(), cluster.client(), leafOf(t, data), &limited{n: 100_000}); fault.KindOf(err) != fault.Corrupt {
		t.Fatal(err)
	}
	if second.requests.Load() != 0 {
		t.Error("the second origin got a request")
	}
}

func TestFetchEndsWithItsContext(t *testing.T) {
	cluster := newCluster(t)
	reached := make(chan struct{})
	cluster.origin("origin-1", func(rw http.ResponseWriter, r *http.Request) { close(reached); hangs(rw, r) })
	ctx, cancel := context.WithCancel(t.Context())
	go func() { <-reached; cancel() }()
	if err := fetch(ctx, cluster.client(), leafOf(t, data), io.Discard); err == nil {
		t.Fatal("no error")
	}
}

func TestRequestIDIsSentToTheOrigin(t *testing.T) {
	cluster := newCluster(t)
	got := make(chan string, 1)
	cluster.origin("origin-1", func(rw http.ResponseWriter, r *http.Request) {
		got <- r.Header.Get(obs.RequestIDHeader)
		serves(data)(rw, r)
	})
	if err := fetch(obs.WithRequestID(t.Context(), "abc"), cluster.client(), leafOf(t, data), io.Discard); err != nil {
		t.Fatal(err)
	}
	if id := <-got; id != "abc" {
		t.Fatalf("request id %q", id)
	}
}

func TestNextOriginIsAskedForFactsAndKeys(t *testing.T) {
	cluster := newCluster(t)
	first := cluster.origin("origin-1", refuses(fault.Unavailable))
	cluster.origin("origin-2", func(rw http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/facts/videos/v1":
			_ = json.NewEncoder(rw).Encode(model.PublicVideo{ID: "v1", Version: 7, Manifest: &model.Manifest{}})
		case "/facts/videos/v3":
			_ = json.NewEncoder(rw).Encode(model.PublicVideo{ID: "v1", Manifest: &model.Manifest{}})
		case "/facts/videos/v4":
			_ = json.NewEncoder(rw).Encode(model.PublicVideo{ID: "v4"})
		case "/keys/v1/3":
			var proof struct {
				Session model.SessionID `json:"session"`
				Wallet  model.Wallet    `json:"wallet"`
				Proof   model.Receipt   `json:"proof"`
			}
			if err := json.NewDecoder(r.Body).Decode(&proof); err != nil || proof.Session != "s1" || proof.Proof.Video != "v1" || r.Method != http.MethodPost {
				t.Errorf("%s %+v, %v", r.Method, proof, err)
			}
			_, _ = rw.Write([]byte("0123456789abcdef"))
		default:
			refuses(fault.NotFound)(rw, r)
		}
	})
	c := cluster.client()
	if v, err := c.Facts(t.Context(), "v1", false); err != nil || v.Version != 7 {
		t.Fatalf("%+v, %v", v, err)
	}
	key, err := c.Key(t.Context(), "v1", 3, &model.Grant{Session: "s1", Proof: &model.Receipt{Video: "v1"}})
	if err != nil || string(key) != "0123456789abcdef" {
		t.Fatalf("%q, %v", key, err)
	}
	if n := first.requests.Load(); n != 1 {
		t.Errorf("the origin that failed got %d requests", n)
	}
	first.handle = refuses(fault.NotFound)
	for _, id := range []model.VideoID{"v2", "../keys"} { // unknown, with a path
		if _, err := c.Facts(t.Context(), id, false); fault.KindOf(err) != fault.NotFound {
			t.Errorf("%s: %v", id, err)
		}
	}
	for _, id := range []model.VideoID{"v3", "v4"} { // facts of another video, facts without a manifest
		if _, err := c.Facts(t.Context(), id, false); fault.KindOf(err) != fault.Unavailable {
			t.Errorf("%s: %v", id, err)
		}
	}
}

func TestKeyWithWrongLengthIsRejected(t *testing.T) {
	for _, b := range []string{"", "0123456789abcde", "0123456789abcdefX"} {
		cluster := newCluster(t)
		cluster.origin("origin-1", func(rw http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(rw, b) })
		if key, err := cluster.client().Key(t.Context(), "v1", 0, &model.Grant{}); err == nil {
			t.Errorf("a key of %d bytes was accepted: %q", len(b), key)
		}
	}
}

// nonces answers as an origin that accepts each nonce once.
func nonces() http.HandlerFunc {
	var used sync.Map
	return func(rw http.ResponseWriter, r *http.Request) {
		if _, again := used.LoadOrStore(r.URL.Path, true); again {
			refuses(fault.Conflict)(rw, r)
			return
		}
		rw.WriteHeader(http.StatusNoContent)
	}
}

func TestNonceIsUsedUpOnceInTheWholeCluster(t *testing.T) {
	cluster := newCluster(t)
	cluster.origin("origin-2", nonces())
	cluster.origin("origin-1", nonces())
	all := cluster.client()
	want := func(c *upstream.Client, nonce string, accepted bool) {
		t.Helper()
		if err := c.Consume(t.Context(), nonce, time.Now()); accepted != (err == nil) || !accepted && fault.KindOf(err) != fault.Conflict {
			t.Errorf("%s: %v, want it accepted: %t", nonce, err, accepted)
		}
	}
	want(all, "n1", true)
	want(all, "n1", false)
	cluster.members = cluster.members[:1]
	without := cluster.client() // an edge that does not see origin-1
	want(without, "n1", false)
	want(without, "n2", true)
	want(all, "n2", false)
	alone := newCluster(t)
	alone.origin("origin-1", refuses(fault.Unavailable))
	other := alone.origin("origin-2", func(rw http.ResponseWriter, _ *http.Request) { rw.WriteHeader(http.StatusNoContent) })
	if err := alone.client().Consume(t.Context(), "n1", time.Now()); fault.KindOf(err) != fault.Unavailable || other.requests.Load() != 0 {
		t.Fatalf("%v, the second origin got %d requests", err, other.requests.Load())
	}
}

func TestOnlyOriginsOfTheClusterAreTrusted(t *testing.T) {
	cluster, other := newCluster(t), newCluster(t)
	for name, certs := range map[string]*tlsutil.Certs{
		"another CA":    other.certs("origin-1", model.OriginRole),
		"not an origin": cluster.certs("edge-2", model.EdgeRole),
	} {
		t.Run(name, func(t *testing.T) {
			s := httptest.NewUnstartedServer(serves(data))
			s.TLS = certs.Server()
			s.TLS.ClientCAs = cluster.certs("x").Pool()
			s.EnableHTTP2 = true
			s.Config.ErrorLog = nil
			s.StartTLS()
			t.Cleanup(s.Close)
			cluster.members = members{{Name: "origin-1", PeerURL: s.URL}}
			if err := fetch(t.Context(), cluster.client(), leafOf(t, data), io.Discard); fault.KindOf(err) != fault.Unavailable {
				t.Fatalf("the response was accepted: %v", err)
			}
		})
	}
}

func TestIncompleteConfigIsRejected(t *testing.T) {
	if _, err := upstream.New(upstream.Config{}, members{}, nil, nil); fault.KindOf(err) != fault.Invalid || errors.Is(err, io.EOF) {
		t.Fatal(err)
	}
}
