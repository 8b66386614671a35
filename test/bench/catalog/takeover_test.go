package catalog

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http/httptrace"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	// distance is added to each round trip to PostgreSQL.
	distance = time.Millisecond
	// edgesWait is how long edges hold requests while no origin answers.
	edgesWait = 10 * time.Second
)

// pair starts the site's origin as the leader of a database, and returns a standby that reaches it through a meter.
func (s *site) pair(t testing.TB, url string, meter *pgtest.Meter) *harness.Node {
	t.Helper()
	standby, err := s.Add("origin-2", netlab.Loopback, model.OriginRole)
	must(t, err)
	for _, o := range []struct {
		*harness.Node
		url string
	}{{s.origin, url}, {standby, meter.Through(url)}} {
		c := &o.Config
		c.Node.DataDir, c.Origin.DatabaseFile, c.Origin.Content.URL = s.Path(o.Name), s.Path(o.Name+".database"), s.Path("content")
		must(t, errors.Join(os.WriteFile(c.Origin.DatabaseFile, []byte(o.url), 0o600), s.Launch(o.Node)))
		must(t, wait.Within(t.Context(), startWithin, o.Name+" lists a video", func(ctx context.Context) error {
			return errors.Join(o.Crashed(), s.API(t, o.Base, s.AdminToken).Call(ctx, "GET", "/v1/videos?page_size=1", nil, nil))
		}))
	}
	return standby
}

// A query for each video or object would be a thousand.
func TestTakeoverAnswersAHeldCallAfterFewQueries(t *testing.T) {
	const mostQueries = 250
	server := pgtest.Start(t)
	l, s, meter := newLibrary(1000), newSite(t), server.NewMeter(t, 0)
	must(t, l.fill(t.Context(), s.Path("embedded"), s.master))
	must(t, l.share(t.Context(), s.Path("embedded"), server.URL, s.Path("content")))
	standby := s.pair(t, server.URL, meter)
	s.origin.Kill()
	admin := connect(t, server.URL)
	must(t, wait.For(t.Context(), "the leader's connections are closed", func(ctx context.Context) error {
		var open int
		err := admin.QueryRow(ctx, `SELECT count(*) FROM pg_stat_activity WHERE application_name = 'streamgate origin-1'`).Scan(&open)
		if err == nil && open > 0 {
			err = fmt.Errorf("%d are open", open)
		}
		return err
	}))
	sent, answered := make(chan struct{}), make(chan error, 1)
	once := sync.OnceFunc(func() { close(sent) })
	ctx := httptrace.WithClientTrace(t.Context(), &httptrace.ClientTrace{WroteRequest: func(httptrace.WroteRequestInfo) { once() }})
	var page struct{ Videos []model.Video }
	api := s.API(t, standby.Base, s.AdminToken)
	go func() {
		defer once()
		answered <- api.Call(ctx, "GET", "/v1/videos?page_size=50", nil, &page)
	}()
	<-sent
	before := meter.Queries()
	_, err := admin.Exec(t.Context(), `UPDATE streamgate_lease SET until = now() WHERE node = 'origin-1'`) // instead of waiting for it
	must(t, errors.Join(err, <-answered))
	if queries := meter.Queries() - before; len(page.Videos) != 50 || queries > mostQueries {
		t.Errorf("%d videos after %d queries, want 50 after at most %d", len(page.Videos), queries, mostQueries)
	}
}

// printTakeover kills the leader just after it has renewed its lease, which is the worst moment, and prints how long the
// standby takes to answer and to sweep the bucket.
func (s *site) printTakeover(b *testing.B, l *library, server *pgtest.Server, url string) {
	addPlans(b, connect(b, url))
	meter := server.NewMeter(b, distance)
	standby := s.pair(b, url, meter)
	edge, err := s.Add("edge-1", netlab.Loopback, model.EdgeRole)
	must(b, err)
	must(b, s.Launch(edge))
	atEdge := func(ctx context.Context) error { // a video that the edge does not know yet
		return s.API(b, edge.Base, "").Call(ctx, "GET", "/v1/videos/"+string(l.any()), nil, nil)
	}
	creator := s.API(b, standby.Base, s.AdminToken)
	must(b, wait.For(b.Context(), "the edge answers", atEdge))
	must(b, search(b.Context(), creator))
	sweepOf(b, s.origin)

	far := connect(b, meter.Through(url))
	trip := timed(b, func() (err error) {
		for range 100 {
			err = errors.Join(err, far.Ping(b.Context()))
		}
		return err
	}) / 100
	catalogLimit := timed(b, func() error { return copyRows(b.Context(), far, "catalog_order\x00", "catalog_videos\x00") })
	sweepLimit := timed(b, func() error {
		return errors.Join(copyRows(b.Context(), far, "content\x00b/"), list(b.Context(), s.Path("content")))
	})

	leaseEnds := nextRenewal(b, connect(b, url))
	s.origin.Kill()
	killed, before := time.Now(), meter.Queries()
	asks := []func(context.Context) error{atEdge, func(ctx context.Context) error { return creator.Call(ctx, "GET", "/v1/videos", nil, nil) }}
	took, errs := make([]time.Duration, len(asks)), make([]error, len(asks))
	var all sync.WaitGroup
	for i, ask := range asks {
		all.Go(func() {
			errs[i] = wait.Within(b.Context(), startWithin, "an answer after the takeover", ask)
			took[i] = time.Since(killed)
		})
	}
	all.Wait()
	must(b, errors.Join(errs...))
	queries, whole := meter.Queries()-before, max(took[0], took[1])
	must(b, search(b.Context(), creator))
	searches, lease := time.Since(killed), leaseEnds.Sub(killed)

	fmt.Printf("\n| %.1f ms to PostgreSQL | seconds | queries | limit, seconds | ratio |\n|---|---|---|---|---|\n", trip.Seconds()*1000)
	fmt.Printf("| takeover, from kill -9 (target ≤ %.0f) | **%.1f** | %d | | |\n", edgesWait.Seconds(), whole.Seconds(), queries)
	fmt.Printf("| … until the edge answers | %.1f | | | |\n| … until the API lists videos | %.1f | | | |\n", took[0].Seconds(), took[1].Seconds())
	fmt.Printf("| … after the end of the lease | %.1f | | %.2f | %.1f |\n", (whole - lease).Seconds(), catalogLimit.Seconds(), float64(whole-lease)/float64(catalogLimit))
	fmt.Printf("| first search, from kill -9 | %.1f | | | |\n", searches.Seconds())
	swept := sweepOf(b, standby)
	fmt.Printf("| sweep of %d objects | **%.1f** | %d | %.2f | %.1f |\n", swept.Objects, swept.took.Seconds(), swept.Queries, sweepLimit.Seconds(), float64(swept.took)/float64(sweepLimit))
}

func timed(b *testing.B, do func() error) time.Duration {
	b.Helper()
	began := time.Now()
	must(b, do())
	return time.Since(began)
}

// copyRows reads the rows with some prefixes as fast as one connection can.
func copyRows(ctx context.Context, db *pgx.Conn, prefixes ...string) error {
	for _, p := range prefixes {
		end := p[:len(p)-1] + string(p[len(p)-1]+1)
		query := fmt.Sprintf(`COPY (SELECT key, value FROM streamgate_rows WHERE key >= '\x%x' AND key < '\x%x') TO STDOUT (FORMAT binary)`, p, end)
		if _, err := db.PgConn().CopyTo(ctx, io.Discard, query); err != nil {
			return err
		}
	}
	return nil
}

func list(ctx context.Context, folder string) error {
	place, err := objects.Open(objects.Config{URL: folder})
	if err != nil {
		return err
	}
	for _, err := range place.List(ctx, "blocks/", "") {
		if err != nil {
			return err
		}
	}
	return nil
}

// nextRenewal waits until the leader renews its lease, and returns when that one ends.
func nextRenewal(b *testing.B, db *pgx.Conn) (until time.Time) {
	b.Helper()
	var first time.Time
	must(b, wait.For(b.Context(), "the lease is renewed", func(ctx context.Context) error {
		if err := db.QueryRow(ctx, `SELECT until FROM streamgate_lease`).Scan(&until); err != nil {
			return err
		}
		if first.IsZero() {
			first = until
		}
		if until.Equal(first) {
			return errors.New("not yet")
		}
		return nil
	}))
	return until
}

// sweep is the log line of a sweep.
type sweep struct {
	Objects, Queries int
	Took             string
	took             time.Duration
}

// sweepOf waits for the sweep with which a leader begins, and returns its log line.
func sweepOf(b *testing.B, n *harness.Node) (s sweep) {
	b.Helper()
	must(b, wait.Within(b.Context(), startWithin, n.Name+" has swept the bucket", func(context.Context) error {
		log, err := os.ReadFile(n.Log)
		last := string(log[max(0, strings.LastIndex(string(log), `"node starting"`)):])
		for line := range strings.Lines(last) {
			if strings.Contains(line, `"bucket swept"`) {
				if err = json.Unmarshal([]byte(line), &s); err == nil {
					s.took, err = time.ParseDuration(s.Took)
				}
				return err
			}
		}
		return errors.Join(err, errors.New("not yet"))
	}))
	return s
}
