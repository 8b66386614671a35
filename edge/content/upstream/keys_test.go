package upstream_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// requestedKey is one of the keys in a batch.
type requestedKey struct {
	Video     model.VideoID   `json:"video"`
	Window    int             `json:"window"`
	Session   model.SessionID `json:"session"`
	RequestID string          `json:"request_id"`
}

// keyOf returns the key of a window.
func keyOf(window int) string { return fmt.Sprintf("key-of-%09d", window) }

// keyOrigin holds requests for a single key until hold is closed. It counts the keys of batches in
// batched, and calls each for the response to each of them.
func keyOrigin(t *testing.T, hold <-chan struct{}, batched *atomic.Int32, each func(requestedKey) any) http.HandlerFunc {
	return func(rw http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/keys" {
			var window int
			if _, err := fmt.Sscanf(r.URL.Path, "/keys/v1/%d", &window); err != nil {
				t.Errorf("%s: %v", r.URL.Path, err)
			}
			<-hold
			_, _ = rw.Write([]byte(keyOf(window)))
			return
		}
		var in struct{ Keys []requestedKey }
		if err := json.NewDecoder(r.Body).Decode(&in); err != nil {
			t.Error(err)
		}
		batched.Add(int32(len(in.Keys)))
		answers := []any{}
		for _, k := range in.Keys {
			if k.Video != "v1" || string(k.Session) != fmt.Sprint("s", k.Window) || k.RequestID != fmt.Sprint("r", k.Window) {
				t.Errorf("%+v", k)
			}
			answers = append(answers, each(k))
		}
		_ = json.NewEncoder(rw).Encode(map[string]any{"keys": answers})
	}
}

func accepted(k requestedKey) any { return map[string]any{"key": []byte(keyOf(k.Window))} }

// request requests the keys of windows 0 to n-1 concurrently. When a batch is forming or has
// reached the origin, it calls then.
func request(t *testing.T, c *upstream.Client, batched *atomic.Int32, n int, then func()) (keys []string, errs []error) {
	t.Helper()
	keys, errs = make([]string, n), make([]error, n)
	var requests sync.WaitGroup
	for i := range n {
		requests.Go(func() {
			g := &model.Grant{Session: model.SessionID(fmt.Sprint("s", i)), Proof: &model.Receipt{Video: "v1"}}
			key, err := c.Key(obs.WithRequestID(t.Context(), fmt.Sprint("r", i)), "v1", i, g)
			keys[i], errs[i] = string(key), err
		})
	}
	wait.Until(t, "a batch forms", func() bool { return c.Waiting() > 0 || batched.Load() > 0 })
	then()
	requests.Wait()
	return keys, errs
}

func TestKeysAreRequestedInBatches(t *testing.T) {
	cluster, hold := newCluster(t), make(chan struct{})
	var batched atomic.Int32
	o := cluster.origin("origin-1", keyOrigin(t, hold, &batched, accepted))
	keys, errs := request(t, cluster.client(), &batched, 300, func() { close(hold) })
	for i := range keys {
		if errs[i] != nil || keys[i] != keyOf(i) {
			t.Errorf("%d: %q, %v", i, keys[i], errs[i])
		}
	}
	if o.requests.Load() > 150 || batched.Load() < 150 {
		t.Errorf("%d calls, %d keys in batches", o.requests.Load(), batched.Load())
	}
}

func TestRefusedKeyDoesNotAffectOthersInABatch(t *testing.T) {
	cluster, hold := newCluster(t), make(chan struct{})
	var batched, second atomic.Int32
	refused := func(k fault.Kind) any {
		return map[string]any{"problem": fault.ProblemOf(fault.New("origin", k, "because"))}
	}
	cluster.origin("origin-1", keyOrigin(t, hold, &batched, func(k requestedKey) any {
		switch k.Window % 4 {
		case 0:
			return refused(fault.Forbidden)
		case 1:
			return refused(fault.Unavailable)
		case 2:
			return map[string]any{"key": []byte("short")}
		}
		return accepted(k)
	}))
	cluster.origin("origin-2", keyOrigin(t, hold, &second, accepted))
	c := cluster.client()
	c.SetAvoidTime(0) // otherwise, one Unavailable moves all later requests to the second origin
	keys, errs := request(t, c, &batched, 40, func() { close(hold) })
	denied := 0
	for i := range keys {
		switch {
		case fault.KindOf(errs[i]) == fault.Forbidden && errs[i] != nil && i%4 == 0:
			denied++
		case errs[i] != nil || keys[i] != keyOf(i):
			t.Errorf("%d: %q, %v", i, keys[i], errs[i])
		}
	}
	if denied == 0 || second.Load() == 0 {
		t.Errorf("%d denied, %d from the second origin", denied, second.Load())
	}
}

func TestCancelledRequestDoesNotAffectOthersInABatch(t *testing.T) {
	cluster, hold := newCluster(t), make(chan struct{})
	var batched atomic.Int32
	cluster.origin("origin-1", keyOrigin(t, hold, &batched, accepted))
	c := cluster.client()
	keys, errs := request(t, c, &batched, 20, func() {
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		if _, err := c.Key(obs.WithRequestID(ctx, "r99"), "v1", 99, &model.Grant{Session: "s99"}); fault.KindOf(err) != fault.Unavailable {
			t.Errorf("cancelled request: %v", err)
		}
		close(hold)
	})
	for i := range keys {
		if errs[i] != nil || keys[i] != keyOf(i) {
			t.Errorf("%d: %q, %v", i, keys[i], errs[i])
		}
	}
}
