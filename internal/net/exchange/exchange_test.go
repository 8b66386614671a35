package exchange_test

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/exchange"
)

// origins answers requests without a network. An origin's name says how it behaves.
type origins struct{}

func (origins) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	switch r.Host + r.URL.Path {
	case "echo/records":
		_, _ = io.Copy(w, r.Body)
	case "verbose/records":
		_, _ = w.WriteString(`["` + strings.Repeat("x", 100) + `"]`)
	case "frozen/records":
		<-r.Context().Done()
		return nil, r.Context().Err()
	default:
		http.NotFound(w, r)
	}
	return w.Result(), nil
}

func replicator(merged *[]string, changed chan struct{}, names ...model.NodeName) exchange.Replicator[[]string] {
	var nodes []model.Node
	for _, n := range names {
		nodes = append(nodes, model.Node{Name: n, PeerURL: "http://" + string(n)})
	}
	return exchange.Replicator[[]string]{
		Peers: exchange.Peers{
			Origins: func() []model.Node { return nodes },
			Changed: func() <-chan struct{} { return changed },
			HTTP:    &http.Client{Transport: origins{}},
		},
		Path: "/records", LimitBytes: 64, Log: zap.NewNop(),
		Merge: func(in []string) ([]string, error) { *merged = append(*merged, in...); return nil, nil },
	}
}

func TestShareMergesRepliesAndNamesTheOriginThatFailed(t *testing.T) {
	for other, fails := range map[model.NodeName]bool{"older": false, "frozen": true, "verbose": true} {
		synctest.Test(t, func(t *testing.T) {
			var merged []string
			err := replicator(&merged, nil, "echo", other).Share(t.Context(), []string{"a"})
			if !slices.Equal(merged, []string{"a"}) || (err != nil) != fails {
				t.Fatalf("%s: merged %v, error %v", other, merged, err)
			}
			if fails && (fault.KindOf(err) != fault.Unavailable || !strings.Contains(err.Error(), string(other))) {
				t.Errorf("%s: %v, want Unavailable with the origin's name", other, err)
			}
		})
	}
}

func TestRunRepeatsSoonerAfterAFailureOrAChange(t *testing.T) {
	for origin, pause := range map[model.NodeName]time.Duration{"echo": time.Minute, "verbose": 5 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			ctx, stop := context.WithCancel(t.Context())
			defer stop()
			start, changed := time.Now(), make(chan struct{}, 1)
			var rounds []time.Duration
			err := replicator(new([]string), changed, origin).Run(ctx, func() {
				switch rounds = append(rounds, time.Since(start)); len(rounds) {
				case 2:
					changed <- struct{}{}
				case 3:
					stop()
				}
			})
			if want := []time.Duration{0, pause, pause}; err != nil || !slices.Equal(rounds, want) {
				t.Errorf("%s: rounds at %v, want %v; error %v", origin, rounds, want, err)
			}
		})
	}
}
