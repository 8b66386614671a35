package upstream_test

import (
	"bytes"
	"net/http"
	"testing"

	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/model"
)

func fetchPart(t *testing.T, c *upstream.Client, show model.VideoID) {
	t.Helper()
	leaf := leafOf(t, data)
	s := &sink{Writer: &bytes.Buffer{}, leaf: leaf}
	at := upstream.InShow{Show: show, IsPart: true, Rendition: 1, Part: 7}
	err := c.FetchInShow(t.Context(), at, model.Blob{CID: leaf.CID, Size: leaf.Size}, 0, s)
	if err != nil || !bytes.Equal(s.got.Bytes(), data) {
		t.Fatalf("%d bytes, %v", s.got.Len(), err)
	}
}

func TestRelayThatLiesIsAskedOnce(t *testing.T) {
	cluster := newCluster(t)
	relay := cluster.edgeAbove("edge-2", serves(bytes.Repeat([]byte("?"), len(data))))
	deputy := cluster.edgeAbove("edge-3", func(w http.ResponseWriter, r *http.Request) {
		if at, err := upstream.ParseInShow("show", r.URL.Query()); err != nil || at.Rendition != 1 || at.Part != 7 {
			t.Errorf("request for %+v, %v", at, err)
		}
		serves(data)(w, r)
	})
	origin := cluster.origin("origin-1", serves(data))

	c := cluster.client()
	fetchPart(t, c, "show")
	fetchPart(t, c, "show")
	if relay.requests.Load() != 1 || deputy.requests.Load() != 2 || origin.requests.Load() != 0 {
		t.Errorf("requests: relay %d, deputy %d, origin %d", relay.requests.Load(), deputy.requests.Load(), origin.requests.Load())
	}
}

func TestRehearsalIsNeitherRequestedFromAnEdgeNorServedToOne(t *testing.T) {
	cluster := newCluster(t)
	relay := cluster.edgeAbove("edge-2", serves(data))
	cluster.origin("origin-1", serves(data))

	c, rehearsal := cluster.client(), model.RehearsalID("abc")
	fetchPart(t, c, rehearsal)
	if _, err := upstream.ParseInShow(string(rehearsal), nil); err == nil || c.HasRelay(rehearsal) || relay.requests.Load() != 0 {
		t.Errorf("the relay got %d requests; another edge's is answered with %v", relay.requests.Load(), err)
	}
}
