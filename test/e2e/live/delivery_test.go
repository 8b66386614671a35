package live

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"net/http"
	"net/http/httptest"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/ipfs/go-cid"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestASaleStopsOnlyTheSellerAndTheRecordingPlays(t *testing.T) {
	t.Parallel()
	ctx, s := t.Context(), &stage{Deployment: harness.Deploy(t), t: t}
	wallets, err := fleet.NewWallets(2)
	noError(t, err)
	chain, err := fleet.StartChain(ctx, s.Bin, t.TempDir(), wallets)
	noError(t, err)
	t.Cleanup(chain.Stop)
	s.Chains = []conf.Chain{chain.Config()}
	s.origin, s.edge = s.add("origin-1", model.OriginRole, model.WatcherRole), s.add("edge-1", model.EdgeRole)
	noError(t, s.Start(ctx))
	s.show, err = s.NewShow(ctx, chain.PassGate())
	noError(t, err)

	encoder := harness.Encoder(t, s.show.RTMPS, harness.Camera(tiny)...)
	sellerLogin := s.Login(t, s.edge.Base, wallets[0])
	seller, other := s.open(sellerLogin), s.open(s.Login(t, s.edge.Base, wallets[1]))
	if p := s.decode(seller.HLS, "-frames:v", "60"); p.pictures != 60 || p.sound == 0 {
		t.Errorf("live: %+v", p)
	}
	patient := s.Viewer().Patient()
	noError(t, patient.Served(ctx, s.nextPart(seller)), patient.Refused(ctx, seller.URL("key/500"), 404, "not-found"))
	_, err = chain.Take(ctx, wallets[0])
	noError(t, err)
	wait.Eventually(t, "the seller is cut off", func(ctx context.Context) error {
		return s.Refused(ctx, seller.URL("key/0"), 403, "right-lost")
	})
	for _, file := range []string{"live.m3u8", "parts.m3u8", "0.m4s", path.Base(s.nextPart(other))} {
		noError(t, s.Refused(ctx, seller.URL("source/"+file), 403, "right-lost"), patient.Served(ctx, other.URL("source/"+file)))
	}

	ended := s.live("end")
	wait.Until(t, "the encoder is disconnected", func() bool { return encoder.Crashed() != nil })
	s.awaitText(other, "master.m3u8", "source/index.m3u8")
	s.awaitText(other, "source/live.m3u8", "#EXT-X-ENDLIST")
	if p := s.decode(other.HLS); p.pictures != int(math.Round(25*ended.Seconds)) {
		t.Errorf("the recording of %v s: %+v", ended.Seconds, p)
	}
	if _, err := patient.Open(ctx, s.edge.Base, sellerLogin, string(s.show.ID)); viewer.Status(err) != 403 {
		t.Errorf("the seller opens the recording: %v", err)
	}
}

func TestTheLastPartsOutlastTheShow(t *testing.T) {
	s := newStage(t)
	s.send(tiny)
	session := s.open("")
	part := s.nextPart(session)
	before, err := s.Viewer().Patient().Fetch(t.Context(), part)
	noError(t, err)
	s.live("end")
	s.awaitText(session, "master.m3u8", "source/index.m3u8") // the edge has the recording
	s.awaitText(session, "source/parts.m3u8", "#EXT-X-ENDLIST")
	listed := regexp.MustCompile(`part-\d+\.m4s`).FindAllString(s.awaitText(session, "source/parts.m3u8", "part-"), -1)
	for _, name := range listed {
		noError(t, s.Served(t.Context(), session.URL("source/"+name)))
	}
	if after, err := s.Viewer().Fetch(t.Context(), part); err != nil || !slices.Equal(before, after) {
		t.Errorf("a part had %d bytes, and has %d after the end: %v", len(before), len(after), err)
	}
}

func TestABlockedRequestEndsWithTheRight(t *testing.T) {
	s := newStage(t)
	s.send(tiny)
	session := s.open("")
	segments := len(viewer.URIs([]byte(s.awaitText(session, "source/parts.m3u8", "HINT"))))
	var blocked errgroup.Group
	blocked.Go(func() error {
		for n := segments + 1; ; n++ { // each waits for more than a segment
			a, err := s.Get(t.Context(), session.URL(fmt.Sprintf("source/parts.m3u8?_HLS_msn=%d", n)))
			if err != nil || a.Status == 401 || a.Status == 403 {
				return err
			} else if a.Status != 200 || !strings.Contains(string(a.Body), fmt.Sprintf("\n%d.m4s", n)) {
				return fmt.Errorf("segment %d: %d %s", n, a.Status, a.Body)
			}
		}
	})
	for _, query := range []string{"_HLS_msn=9999", "_HLS_part=1", "_HLS_msn=-1"} {
		if a, err := s.Get(t.Context(), session.URL("source/parts.m3u8?"+query)); err != nil || a.Status != 400 {
			t.Errorf("%s: %d, %v", query, a.Status, err)
		}
	}
	s.await(model.ShowLive, float64(2*segments+4))
	noError(t, s.SetGate(t.Context(), s.show.ID, []byte(`{"allow":["0x70997970C51812dc3A010C7d01b50e0d17dc79C8"]}`)))
	noError(t, blocked.Wait())
}

// follow plays the first segments of a show as they appear.
func follow(ctx context.Context, c viewer.Client, session harness.Session, segments int) error {
	for n := range segments {
		text, err := c.Fetch(ctx, session.URL(fmt.Sprintf("source/parts.m3u8?_HLS_msn=%d", n)))
		if err != nil {
			return err
		}
		list, err := viewer.ParsePlaylist("source/parts.m3u8", text)
		if err != nil || len(list.Segments) <= n {
			return fmt.Errorf("segment %d is missing: %v", n, err)
		}
		if _, err := c.Play(ctx, session, list.Segments[n]); err != nil {
			return err
		}
	}
	return nil
}

func TestFiftyViewersCostTheOriginAsMuchAsOne(t *testing.T) {
	first := newStage(t)
	media := regexp.MustCompile(`_requests_total\{.*route="/(blobs|keys|leases|shows)`)
	requests := func() (sum float64) {
		metrics, err := first.origin.Metrics(t.Context())
		noError(t, err)
		for name, n := range metrics {
			if media.MatchString(name) {
				sum += n
			}
		}
		return sum
	}
	cost := func(s *stage, viewers int) float64 {
		before := requests()
		s.send(tiny)
		var all errgroup.Group
		for range viewers {
			session := s.open("")
			all.Go(func() error { return follow(t.Context(), s.Viewer(), session, 5) })
		}
		noError(t, all.Wait())
		return requests() - before
	}
	if one, fifty := cost(first, 1), cost(first.another(t), 50); one != 6 || fifty > one { // five segments and a lease
		t.Errorf("%v requests for one viewer, %v for fifty", one, fifty)
	}
}

func TestGatewaysAndTheCDNHaveOnlyTheRecording(t *testing.T) {
	s := newStage(t, func(s *stage) {
		s.add("edge-2", model.EdgeRole)
		for _, n := range s.Nodes {
			n.Config.Gateway.Enabled, n.Config.Edge.SegmentURL = true, "https://cdn.example"
		}
		s.origin.Config.Origin.Workers = 0 // so the recording stays
	})
	s.send(tiny)
	session := s.open("")
	sliding := s.awaitText(session, "source/live.m3u8", "\n1.m4s")
	a, err := s.Get(t.Context(), session.URL("source/0.m4s"))
	id, malformed := cid.Decode(strings.Trim(a.Header.Get("Etag"), `"`))
	noError(t, err, malformed)
	open := []string{fmt.Sprintf("%s/segments/%s/source/0/%s.m4s", s.edge.Base, s.show.ID, id)}
	for _, n := range s.Nodes {
		open = append(open, fmt.Sprintf("%s/ipfs/%s?format=raw", n.Base, id))
	}
	for _, url := range open {
		if a, err := s.Get(t.Context(), url); err != nil || a.Status == 200 {
			t.Errorf("%s: %d, %v", url, a.Status, err)
		}
	}
	s.live("end")
	for _, url := range open[:2] {
		wait.Eventually(t, url, func(ctx context.Context) error { return s.Served(ctx, url) })
	}
	s.awaitText(session, "source/index.m3u8", "https://cdn.example/")
	if after := s.awaitText(session, "source/live.m3u8", "ENDLIST"); !strings.HasPrefix(after, sliding) {
		t.Errorf("the playlist changed from\n%s\nto\n%s", sliding, after)
	}
}

func TestWebhooksFollowAShow(t *testing.T) {
	s := newStage(t, func(s *stage) { s.origin.Config.Origin.WebhookNetworks = []string{"127.0.0.0/8"} })
	heard := make(chan string, 16)
	site := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var e struct{ Type string }
		_ = json.NewDecoder(r.Body).Decode(&e)
		heard <- e.Type
	}))
	defer site.Close()
	want := []string{"live.started", "live.interrupted", "live.ended"}
	noError(t, s.Creator(t).Call(t.Context(), "POST", "/v1/webhooks", map[string]any{"url": site.URL, "types": want}, nil))
	s.send(tiny, "-t", "3")
	got := []string{<-heard, <-heard}
	s.live("end")
	if got = append(got, <-heard); !slices.Equal(got, want) {
		t.Errorf("got %v", got)
	}
}
