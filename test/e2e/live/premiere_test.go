package live

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// openEarly opens a session that waits for the show.
func (s *stage) openEarly(edge *harness.Node, token string) (session harness.Session) {
	s.t.Helper()
	wait.Eventually(s.t, "a waiting session opens", func(ctx context.Context) (err error) {
		session, err = s.Viewer().OpenEarly(ctx, edge.Base, token, string(s.show.ID))
		return err
	})
	if !session.Upcoming || session.State != "active" {
		s.t.Fatalf("%+v", session)
	}
	return session
}

// creatorSees waits until the creator's figures for the show are these.
func (s *stage) creatorSees(waiting, watching, plays int) {
	s.t.Helper()
	api := s.Creator(s.t)
	wait.Eventually(s.t, "the creator sees the audience", func(ctx context.Context) error {
		var got struct{ Waiting, Watching, Plays int }
		for _, path := range []string{"/v1/activity?video=%s", "/v1/videos/%s/statistics"} {
			if err := api.Call(ctx, "GET", fmt.Sprintf(path, s.show.ID), nil, &got); err != nil {
				return err
			}
		}
		if got.Waiting != waiting || got.Watching != watching || got.Plays != plays {
			return fmt.Errorf("%+v, want %d, %d and %d", got, waiting, watching, plays)
		}
		return nil
	})
}

func (s *stage) decisions() float64 {
	s.t.Helper()
	n, err := harness.Sum(s.t.Context(), s.Nodes, "streamgate_session_decisions_total")
	noError(s.t, err)
	return n
}

// told reads a session's events until one is as wanted.
func told(t *testing.T, events <-chan model.SessionInfo, what string, is func(model.SessionInfo) bool) {
	t.Helper()
	for limit := time.After(wait.HangBound); ; {
		select {
		case info, open := <-events:
			if !open {
				t.Fatalf("the stream ended before: %s", what)
			}
			if is(info) {
				return
			}
		case <-limit:
			t.Fatalf("not told: %s", what)
		}
	}
}

func TestFiveHundredWaitingViewersStartWithoutADecision(t *testing.T) {
	s := soleStage(t)
	wallets, err := fleet.NewWallets(500)
	noError(t, err)
	var list []string
	for _, w := range wallets {
		list = append(list, w.Address)
	}
	gate, err := json.Marshal(map[string]any{"allow": list})
	noError(t, err, s.SetGate(t.Context(), s.show.ID, gate))
	s.openEarly(s.edge, s.Login(t, s.edge.Base, wallets[0])) // the edge has the gate

	all, ctx := errgroup.WithContext(t.Context())
	waiting := 0
	for i, w := range wallets {
		c := (&fleet.Fleet{Deployment: s.Deployment}).Client(i) // with an address of its own
		c.HTTP.Transport.(*http.Transport).ResponseHeaderTimeout = wait.HangBound
		token, err := c.Patient().Login(ctx, s.edge.Base, w)
		noError(t, err)
		session, err := c.OpenEarly(ctx, s.edge.Base, token, string(s.show.ID))
		if viewer.Status(err) == http.StatusServiceUnavailable { // a machine with one processor has no room for all
			continue
		}
		noError(t, err)
		waiting++
		all.Go(func() error {
			if err := c.Patient().AwaitStart(ctx, session); err != nil {
				return err
			}
			return follow(ctx, c.Patient(), session, 1)
		})
	}
	if waiting < 100 {
		t.Fatalf("only %d may wait", waiting)
	}
	before := s.decisions()
	s.send(tiny)
	noError(t, all.Wait())
	if after := s.decisions(); after != before {
		t.Errorf("the start of %d viewers caused %v decisions", waiting, after-before)
	}
}

func TestTicketHoldersWaitThroughEditsSalesAndARehearsal(t *testing.T) {
	t.Parallel()
	ctx, s := t.Context(), &stage{Deployment: harness.Deploy(t), t: t}
	wallets, err := fleet.NewWallets(2)
	noError(t, err)
	chain, err := fleet.StartChain(ctx, s.Bin, t.TempDir(), wallets)
	noError(t, err)
	t.Cleanup(chain.Stop)
	s.Chains = []conf.Chain{chain.Config()}
	s.origin, s.edge = s.add("origin-1", model.OriginRole, model.WatcherRole), s.add("edge-1", model.EdgeRole)
	other := s.add("edge-2", model.EdgeRole)
	noError(t, s.Start(ctx))
	gate := bytes.Replace(chain.PassGate(), []byte(`"max_staleness"`), []byte(`"seats_per_token":1,"max_staleness"`), 1)
	s.show, err = s.CallShows(ctx, "POST", "", map[string]any{"title": "Gala", "gate": json.RawMessage(gate), "publish_at": tomorrow()})
	noError(t, err)
	patient := s.Viewer().Patient()
	login, sellerLogin := s.Login(t, s.edge.Base, wallets[0]), s.Login(t, s.edge.Base, wallets[1])

	laptop, seller := s.openEarly(s.edge, login), s.openEarly(s.edge, sellerLogin)
	onLaptop, toSeller := s.Events(t, laptop), s.Events(t, seller)
	s.creatorSees(2, 0, 0)

	phone := s.openEarly(other, login)
	onPhone := s.Events(t, phone)
	told(t, onLaptop, "the phone has the seat", func(i model.SessionInfo) bool { return i.Reason == "seats-taken" })

	held := make(chan error, 1)
	go func() { held <- patient.AwaitStart(ctx, seller) }()
	_, err = chain.Take(ctx, wallets[1])
	noError(t, err)
	told(t, toSeller, "the pass is gone", func(i model.SessionInfo) bool { return i.Reason == "right-lost" })
	if err := <-held; viewer.Status(err) != http.StatusForbidden {
		t.Errorf("the seller's held request: %v", err)
	}
	s.creatorSees(1, 0, 0)

	s.run("video", "set", string(s.show.ID), "--title", "Gala night")
	s.sendColours(tiny, forEver)
	s.rehearses(3)
	for _, file := range []string{viewer.Master, "source/parts.m3u8", "source/init.mp4", "source/0.m4s", viewer.PartFile(0), "key/0"} {
		noError(t, patient.Refused(ctx, phone.URL(file), http.StatusConflict, "upcoming"))
	}

	s.live("start")
	told(t, onPhone, "the show has begun", func(i model.SessionInfo) bool { return !i.Upcoming && i.State == model.Active })
	noError(t, patient.AwaitStart(ctx, phone), patient.Refused(ctx, seller.HLS, http.StatusForbidden, "right-lost"))
	s.creatorSees(1, 0, 0)
	noError(t, follow(ctx, patient, phone, 1), patient.Refused(ctx, laptop.HLS, http.StatusForbidden, "seats-taken"))
	s.creatorSees(0, 1, 1)
}

func TestWaitOutlastsItsEdgeAndEndsWithItsShow(t *testing.T) {
	var other *harness.Node
	s := newStage(t, func(s *stage) { other = s.add("edge-2", model.EdgeRole) })
	cancelled := s.another(t)
	inVain := s.Events(t, cancelled.openEarly(s.edge, ""))
	noError(t, s.Creator(t).Call(t.Context(), "DELETE", "/v1/videos/"+string(cancelled.show.ID), nil, nil))
	told(t, inVain, "the show was cancelled", func(i model.SessionInfo) bool { return i.State == model.Closed })

	moved := s.openEarly(other, "").At(s.edge.Base)
	other.Kill()
	patient := s.Viewer().Patient()
	noError(t, patient.Refused(t.Context(), moved.URL("key/0"), http.StatusConflict, "upcoming"))
	s.creatorSees(1, 0, 0)
	s.send(tiny)
	noError(t, patient.AwaitStart(t.Context(), moved), follow(t.Context(), patient, moved, 1))
	s.creatorSees(0, 1, 1)
}

func TestEdgeTakesOnlyTheWaitingViewersThatItCanServe(t *testing.T) {
	const room = 9 // at 3 Mbit/s each, with a tenth to spare
	s := newStage(t, func(s *stage) { s.edge.Config.Edge.MaxEgress = 4_000_000 })
	running := s.another(t)
	running.send(tiny)
	first := s.openEarly(s.edge, "")
	s.Events(t, first)

	var admitted atomic.Int32
	var crowd errgroup.Group
	for range 3 * room {
		crowd.Go(func() error {
			_, err := s.Viewer().OpenEarly(t.Context(), s.edge.Base, "", string(s.show.ID))
			if err == nil {
				admitted.Add(1)
			} else if viewer.Status(err) != http.StatusServiceUnavailable || !strings.Contains(err.Error(), "at capacity") {
				return err
			}
			return nil
		})
	}
	noError(t, crowd.Wait())
	if n := admitted.Load(); n == 0 || n >= room {
		t.Errorf("%d more were admitted, want 1 to %d", n, room-1)
	}
	noError(t, follow(t.Context(), s.Viewer().Patient(), running.open(""), 1))
}
