package openingnight

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

var (
	buyers = flag.Int("buyers", 300, "how many have a ticket, with the browsers")
	rush   = flag.Duration("rush", time.Minute, "the time before the start in which they claim it")
	// With a zone, DNS divides the viewers among the edges. Without one, all follow a link to the same edge.
	edgesInUse = flag.Int("edges", 3, "among how many of the three edges the simulated viewers are divided")
)

const (
	// lateShare is the part of the buyers who claim only when the show has begun, and the provider has just died.
	lateShare = 0.05
	// maxStaleness is the default of gates. A session that is active this long after a provider's death has survived it.
	maxStaleness = 30 * time.Second
	// scene is how long the show goes on between two faults.
	scene = 8 * time.Second
)

// night is a show with its audience.
type night struct {
	*venue
	pass     string // the collection
	show     model.ShowStatus
	encoder  encoder
	lastSent []frame // of each act of the show

	simulated []*buyer
	punctual  int // how many of them come before the start
	browsers  []*browserBuyer
	refunded  *buyer
	lostEdge  *harness.Node
	phases    []phase

	ctx       context.Context // of the simulated buyers; it ends when one of them fails
	fail      context.CancelCauseFunc
	attending sync.WaitGroup
}

// phase is a part of the night. It lasts until the next one.
type phase struct {
	name  string
	began time.Time
}

func TestOpeningNight(t *testing.T) {
	tier.Slow(t)
	if os.Getenv("ENGINES") == "" {
		t.Fatal("no browsers: run `make test-opening-night`")
	}
	n := &night{venue: openVenue(t)}
	n.ctx, n.fail = context.WithCancelCause(t.Context())
	t.Cleanup(n.attending.Wait)

	n.announce()
	n.sellTickets()
	n.checkSound()
	n.openDoors()
	n.start()
	n.killProvider()
	n.killEdge()
	n.reconnectEncoder()
	n.refund()
	screens := n.end()

	n.report(screens)
	n.checkAudience(screens)
	n.checkOrders()
	n.checkAnalytics()
	n.checkRecording()
}

func (n *night) begin(name string) {
	n.phases = append(n.phases, phase{name, time.Now()})
	n.t.Logf("%s  %s", time.Now().Format(time.TimeOnly), name)
}

func (n *night) call(method, path string, in, out any) {
	n.t.Helper()
	n.must(n.api.Call(n.t.Context(), method, path, in, out))
}

// announce makes a pass, and a show for it in half an hour.
func (n *night) announce() {
	var made struct{ Contract string }
	n.call(http.MethodPost, "/v1/passes", map[string]any{"name": "Opening night"}, &made)
	n.pass = made.Contract
	n.eventually("the pass is deployed", func(ctx context.Context) error {
		var got struct {
			Collection struct{ State, Detail string }
		}
		err := n.api.Call(ctx, http.MethodGet, "/v1/passes/"+n.pass, nil, &got)
		if err == nil && got.Collection.State != "done" {
			err = fmt.Errorf("it is %+v", got.Collection)
		}
		return err
	})
	gate := map[string]any{"erc721": map[string]any{"chain": n.ChainID, "contract": n.pass}}
	show := map[string]any{"title": "Opening night", "gate": gate, "publish_at": time.Now().Add(30 * time.Minute)}
	n.call(http.MethodPost, "/v1/shows", show, &n.show)
}

// sellTickets makes a link for each buyer, as a shop does.
func (n *night) sellTickets() {
	engines := strings.Split(os.Getenv("ENGINES"), ",")
	for i := range *buyers {
		var o order
		n.call(http.MethodPost, "/v1/passes/"+n.pass+"/claim_links", map[string]string{"order_id": fmt.Sprint("order ", i)}, &o)
		if i < len(engines) {
			n.browsers = append(n.browsers, n.openBrowser(engines[i], o))
		} else {
			n.simulated = append(n.simulated, n.newBuyer(o, i))
		}
	}
	n.punctual = len(n.simulated) - int(lateShare*float64(*buyers))
}

// checkSound sends a rehearsal, which the creator watches.
func (n *night) checkSound() {
	n.begin("the sound check")
	check := n.startEncoder(n.show.RTMP, soundCheck)
	_, err := n.AwaitRehearsal(n.t.Context(), n.show.ID, 4)
	n.must(err)
	creator, preview, err := n.Preview(n.t.Context(), n.Edges[0], n.show.ID)
	n.must(err)
	list, err := creator.Playlist(n.t.Context(), preview)
	n.must(err)
	_, err = creator.Play(n.t.Context(), preview, list.Segments[0])
	n.must(err)
	n.stopEncoder(check)
}

// admit lets a simulated buyer open the link after a delay.
func (n *night) admit(b *buyer, delay time.Duration) {
	n.attending.Go(func() {
		err := pause(n.ctx, delay)
		if err == nil {
			err = b.attend(n.ctx)
		}
		if err != nil {
			n.fail(fmt.Errorf("%s: %w", b.order.ID, err))
		}
	})
}

// openDoors lets the buyers arrive ever faster, and returns when they all wait.
func (n *night) openDoors() {
	n.begin("the buyers claim")
	for i, b := range n.simulated[:n.punctual] {
		n.admit(b, time.Duration(float64(*rush)*math.Sqrt(float64(i)/float64(n.punctual))))
	}
	n.goOn(*rush * 3 / 4)
	n.inBrowsers(func(b *browserBuyer) error { return b.enter() })
	n.creatorSees(n.punctual+len(n.browsers), 0)
}

// start connects the encoder, and changes the start time to five seconds from now.
func (n *night) start() {
	n.begin("the show starts")
	n.encoder = n.startEncoder(n.show.RTMP, firstAct)
	n.call(http.MethodPatch, "/v1/videos/"+string(n.show.ID), map[string]any{"publish_at": time.Now().Add(5 * time.Second)}, nil)
	n.allPlay(n.simulated[:n.punctual])
	n.goOn(scene)
}

func (n *night) killProvider() {
	n.begin("a provider dies")
	n.loseProvider()
	for _, b := range n.simulated[n.punctual:] {
		n.admit(b, 0)
	}
	n.goOn(maxStaleness + blockTime)
	n.allPlay(n.simulated)
	for _, b := range n.simulated {
		if b.now().suspended && tier.Timed() { // a starved machine also suspends sessions
			n.t.Errorf("%s was suspended, although a provider works", b.order.ID)
		}
	}
}

// killEdge takes the edge of the first browser.
func (n *night) killEdge() {
	first, err := n.browsers[0].play(firstAct)
	n.must(err)
	at := slices.Index(n.Edges, first.Edge)
	if at < 0 {
		n.t.Fatalf("%s gets its parts from %q, which is none of the edges", n.browsers[0].engine, first.Edge)
	}
	n.lostEdge = n.edges[at]
	affected := n.watchingAt(n.lostEdge)
	if len(affected) == 0 {
		n.t.Fatalf("no simulated viewer is at %s", n.lostEdge.Name)
	}
	n.refunded = affected[0]
	n.begin(fmt.Sprintf("an edge dies under %d simulated viewers", len(affected)))
	n.loseEdge(n.lostEdge)
	n.await("all have left the dead edge", func() error {
		if left := len(n.watchingAt(n.lostEdge)); left > 0 {
			return fmt.Errorf("%d are there", left)
		}
		return nil
	})
	n.goOn(scene) // longer than any buffer
	n.allPlay(n.simulated)
	n.creatorSees(0, *buyers)
}

func (n *night) reconnectEncoder() {
	n.begin("the encoder reconnects")
	n.lastSent = append(n.lastSent, n.stopEncoder(n.encoder))
	n.encoder = n.startEncoder(n.show.RTMP, secondAct)
	n.goOn(scene)
	n.allPlay(n.simulated)
}

// refund cancels the order of a viewer who has come from the dead edge.
func (n *night) refund() {
	n.begin("an order is refunded")
	began := time.Now()
	n.call(http.MethodPost, "/v1/passes/"+n.pass+"/claim_links:cancel", map[string]string{"order_id": n.refunded.order.ID}, nil)
	n.await("the refunded viewer is stopped", func() error {
		if n.refunded.now().revokedAt.IsZero() {
			return errors.New("the session is not revoked")
		}
		return nil
	})
	n.t.Logf("the refunded viewer was stopped %.1f s after the request", n.refunded.now().revokedAt.Sub(began).Seconds())
	n.checkShutOut(n.refunded)
	n.creatorSees(0, *buyers-1)
	n.goOn(scene)
}

// end ends the show, and returns what the browsers have seen.
func (n *night) end() map[string]screen {
	n.begin("the show ends")
	n.lastSent = append(n.lastSent, n.stopEncoder(n.encoder))
	n.call(http.MethodPost, "/v1/shows/"+string(n.show.ID)+":end", nil, &n.show)
	screens := map[string]screen{}
	for _, b := range n.browsers {
		var err error
		screens[b.engine], err = b.finish()
		n.must(err)
		events := strings.Join(screens[b.engine].Events, "\n")
		n.must(os.WriteFile(filepath.Join(n.Logs, b.engine+".log"), []byte(events+"\n"), 0o644))
	}
	n.await("all have seen the end", func() error {
		for _, b := range n.simulated {
			if seen := b.now(); !seen.sawEnd && b != n.refunded {
				return fmt.Errorf("%s is at %s", b.order.ID, seen.newest.Path)
			}
		}
		return nil
	})
	n.attending.Wait()
	n.must(context.Cause(n.ctx))
	return screens
}

// goOn lets the night go on for a while.
func (n *night) goOn(d time.Duration) {
	n.t.Helper()
	if pause(n.ctx, d) != nil {
		n.t.Fatal(context.Cause(n.ctx))
	}
}

// await waits for a condition, unless a simulated buyer fails first.
func (n *night) await(what string, met func() error) {
	n.t.Helper()
	n.must(wait.For(n.ctx, what, func(context.Context) error { return met() }))
}

func (n *night) inBrowsers(step func(*browserBuyer) error) {
	n.t.Helper()
	var all errgroup.Group
	for _, b := range n.browsers {
		all.Go(func() error { return step(b) })
	}
	n.must(all.Wait())
}

// allPlay waits until the browsers and some simulated buyers get new pictures.
func (n *night) allPlay(simulated []*buyer) {
	n.t.Helper()
	since := time.Now()
	n.inBrowsers(func(b *browserBuyer) error {
		_, err := b.play(n.encoder.act)
		return err
	})
	n.await("all play", func() error {
		for _, b := range simulated {
			if seen := b.now(); seen.newestAt.Before(since) {
				return fmt.Errorf("%s does not; its pass took %v, and its last part was %q", b.order.ID, seen.passWait, seen.newest.Path)
			}
		}
		return nil
	})
}

func (n *night) watchingAt(edge *harness.Node) (there []*buyer) {
	for _, b := range n.simulated {
		if strings.HasPrefix(b.now().session.HLS, edge.Base+"/") {
			there = append(there, b)
		}
	}
	return there
}

// creatorSees waits until the studio counts so many viewers.
func (n *night) creatorSees(waiting, watching int) {
	n.t.Helper()
	n.await("the creator sees the audience", func() error {
		var got struct{ Waiting, Watching int }
		err := n.api.Call(n.ctx, http.MethodGet, "/v1/activity?video="+string(n.show.ID), nil, &got)
		if err == nil && (got.Waiting != waiting || got.Watching != watching) {
			err = errors.Join(fmt.Errorf("%+v, want %d and %d", got, waiting, watching), pause(n.ctx, retryPause))
		}
		return err
	})
}
