package peer_test

import (
	"bytes"
	"context"
	"net/http"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/edge/content/peer"
	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// abroad has only edges of other regions.
type abroad struct {
	list
	edges []model.Node
}

func (a abroad) Elsewhere(string) []model.Node { return a.edges }

func TestOtherRegionsGiveWhatTheyHaveAndFetchNothing(t *testing.T) {
	n, src := newNodes(t), &origin{rest: make(chan struct{})}
	close(src.rest)
	empty, full := newCache(t, src), newCache(t, src)
	peers := abroad{edges: []model.Node{{Name: "empty", PeerURL: n.serve(empty)}, {Name: "full", PeerURL: n.serve(full)}}}

	me := n.certs("edge-2", model.EdgeRole)
	cfg := upstream.Config{Origin: me.ClientOf(model.OriginRole), Edge: me.ClientOf(model.EdgeRole), Silent: func() bool { return true }}
	client, err := upstream.New(cfg, list(nil), peers, upstream.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	own := newCache(t, client)

	// NotFound would tell players that the segment is gone for good.
	if err := own.Fill(t.Context(), blob(t)); fault.KindOf(err) != fault.Unavailable {
		t.Errorf("while no edge has it: %v", err)
	}
	if err := full.Fill(t.Context(), blob(t)); err != nil {
		t.Fatal(err)
	}

	wait.Eventually(t, "the blob arrives", func(ctx context.Context) error { return own.Fill(ctx, blob(t)) })
	if got, err := own.Peek(t.Context(), blob(t).CID); !bytes.Equal(got, data) || src.fetches.Load() != 1 {
		t.Errorf("%d bytes after %d fetches from the origin, %v", len(got), src.fetches.Load(), err)
	}
}

func TestOnlyEdgesLearnWhatIsLeased(t *testing.T) {
	n := newNodes(t)
	p, url := n.newPeer(newCache(t, &origin{}))
	p.Outage = &peer.Outage{Leased: func() []model.VideoID { return []model.VideoID{"film"} }}
	run(t, p.Run)

	if _, body := get(t, n.certs("edge-2", model.EdgeRole), url+"/leased", ""); string(body) != "[\"film\"]\n" {
		t.Errorf("an edge gets %s", body)
	}
	if status, _ := get(t, n.certs("dns-1", model.DNSRole), url+"/leased", ""); status != http.StatusForbidden {
		t.Errorf("a DNS server gets %d", status)
	}
}
