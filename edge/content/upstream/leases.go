package upstream

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/edge/content/lease"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxLeaseResponse is the limit in bytes for the keys of a lease, as JSON.
const maxLeaseResponse = 1 << 20

// Lease gets or renews a lease on content keys. It fails with Unsupported if the video's origin lacks the route,
// which a trial looks for. It waits for an origin that may be starting again.
func (c *Client) Lease(ctx context.Context, r lease.Request) (terms lease.Terms, err error) {
	const op = "edge/content/upstream.Lease"
	in := struct {
		keyProof
		Video      model.VideoID `json:"video"`
		Window     int           `json:"window"`
		Windows    int           `json:"windows"`
		GateDigest string        `json:"gate_digest"`
		Revision   string        `json:"revision,omitempty"`
	}{proofOf(r.Grant), r.Video, r.First, r.Windows, r.GateDigest, r.Revision}
	body, err := json.Marshal(in)
	if err != nil {
		return terms, fault.Wrap(op, err)
	}
	err = c.await(ctx, &c.restarts.requests, func() error {
		home := c.videos.of(r.Video)
		return c.find(ctx, op, home, func(ctx context.Context, origin model.Node) error {
			err := c.ask(ctx, origin, http.MethodPost, "/leases", body, func(body io.Reader) (err error) {
				terms, err = readTerms(body, r)
				return err
			})
			switch {
			case err == nil:
				c.videos.known.Add(r.Video, origin.Name)
			case lacksRoute(err) && (home == "" || home == origin.Name): // any other origin may just not have the video
				return fault.New(op, fault.Unsupported, "origin %q grants no leases", origin.Name)
			}
			return err
		})
	})
	return terms, err
}

// lacksRoute reports whether an origin does not know a request's path.
func lacksRoute(err error) bool {
	return fault.KindOf(err) == fault.NotFound && fault.Detail(err) == "no such path"
}

func readTerms(body io.Reader, r lease.Request) (lease.Terms, error) {
	var out struct {
		Keys         []byte `json:"keys"`
		Revision     string `json:"revision"`
		TermMillis   int64  `json:"term_ms"`
		LoginSeconds int64  `json:"login_seconds"`
	}
	if err := json.NewDecoder(io.LimitReader(body, maxLeaseResponse)).Decode(&out); err != nil {
		return lease.Terms{}, err
	}
	renewed := r.Revision != "" && out.Revision == r.Revision
	if n := len(out.Keys); n%keyBytes != 0 || n > r.Windows*keyBytes || n == 0 && !renewed {
		return lease.Terms{}, fault.New("edge/content/upstream.Lease", fault.Unavailable, "lease of video %q has %d bytes of keys, want %d for each window", r.Video, n, keyBytes)
	}
	return lease.Terms{Keys: out.Keys, Revision: out.Revision, Term: time.Duration(out.TermMillis) * time.Millisecond, LoginTTL: time.Duration(out.LoginSeconds) * time.Second}, nil
}
