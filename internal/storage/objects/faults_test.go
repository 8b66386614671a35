package objects_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/test/harness/s3test"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// disturbed answers half of all requests badly: with errors, too late, or without the end.
func disturbed(seed uint64, faults *atomic.Int32) func(http.ResponseWriter, *http.Request, http.Handler) {
	var requests atomic.Uint64
	return func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		random := rand.New(rand.NewPCG(seed, requests.Add(1)))
		kind := random.IntN(12)
		if faults.Load() < 10 { // so that every run has enough faults
			kind %= 6
		}
		if kind < 6 {
			faults.Add(1)
		}
		switch kind {
		case 0, 1:
			http.Error(w, "<Error><Code>InternalError</Code><Message>We encountered an internal error.</Message></Error>", http.StatusInternalServerError)
		case 2:
			http.Error(w, "<Error><Code>SlowDown</Code><Message>Reduce your request rate.</Message></Error>", http.StatusServiceUnavailable)
		case 3: // the connection breaks before the request is carried out, or in the middle of the answer
			next.ServeHTTP(&cut{ResponseWriter: w, left: random.IntN(100_000)}, r)
		case 4: // the answer is lost
			next.ServeHTTP(&cut{ResponseWriter: w}, r)
			panic(http.ErrAbortHandler)
		case 5: // the body stalls
			next.ServeHTTP(&stall{ResponseWriter: w, r: r, left: random.IntN(100_000)}, r)
		default:
			next.ServeHTTP(w, r)
		}
	}
}

// stall sends some bytes and then none until the client leaves.
type stall struct {
	http.ResponseWriter
	r    *http.Request
	left int
}

func (s *stall) Write(p []byte) (int, error) {
	if s.left -= len(p); s.left <= 0 {
		_, _ = s.ResponseWriter.Write(p[:max(0, len(p)+s.left)])
		_ = http.NewResponseController(s.ResponseWriter).Flush()
		<-s.r.Context().Done()
		panic(http.ErrAbortHandler)
	}
	return s.ResponseWriter.Write(p)
}

func TestFaultyServerLosesNothing(t *testing.T) {
	server := s3test.Start(t)
	seed := tier.Seed(t)
	var faults atomic.Int32
	s, err := objects.Open(objects.Config{URL: server.Through(t, server.Bucket(t), disturbed(seed, &faults)), CredentialsFile: server.Credentials})
	if err != nil {
		t.Fatal(err)
	}
	objects.SetStall(s, 300*time.Millisecond)
	var all sync.WaitGroup
	for i := range 16 {
		all.Go(func() {
			random := rand.New(rand.NewPCG(uint64(i), seed))
			data := make([]byte, random.IntN(300_000))
			for j := range data {
				data[j] = byte(random.Uint32())
			}
			name := fmt.Sprint("object-", i)
			if err := s.Put(t.Context(), name, bytes.NewReader(data), int64(len(data)), nil); err != nil {
				t.Errorf("%s: %v", name, err)
				return
			}
			if got, err := objects.ReadAll(t.Context(), s, name, 1<<20); err != nil || !bytes.Equal(got, data) {
				t.Errorf("%s has %d bytes, want %d: %v", name, len(got), len(data), err)
			}
		})
	}
	all.Wait()
	n := 0
	for _, err := range s.List(t.Context(), "object-", "") {
		if n++; err != nil {
			t.Error(err)
		}
	}
	if n != 16 || faults.Load() < 10 {
		t.Errorf("%d objects after %d faults", n, faults.Load())
	}
}

func TestTroubleOfABucketIsKnownUntilItIsBack(t *testing.T) {
	server := s3test.Start(t)
	s, err := objects.Open(objects.Config{URL: server.Bucket(t), CredentialsFile: server.Credentials, Patience: 100 * time.Millisecond})
	if err != nil {
		t.Fatal(err)
	}
	if err := objects.Trouble(s); err != nil {
		t.Errorf("at the start: %v", err)
	}
	server.Stop()
	if _, err := s.Head(t.Context(), "x"); fault.KindOf(err) != fault.Unavailable || objects.Trouble(s) == nil {
		t.Errorf("without a server: %v, trouble %v", err, objects.Trouble(s))
	}
	server.Run(t)
	if _, err := s.Head(t.Context(), "x"); fault.KindOf(err) != fault.NotFound || objects.Trouble(s) != nil {
		t.Errorf("when it is back: %v, trouble %v", err, objects.Trouble(s))
	}
}
