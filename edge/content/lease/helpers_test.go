package lease_test

import (
	"cmp"
	"context"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/json"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/edge/content/lease"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
)

const (
	public = `{"public":true}`
	gated  = `{"allow":["0x01"]}`
	grace  = 15 * time.Minute
	term   = time.Minute
)

var (
	errDown    = fault.New("origin", fault.Unavailable, "no answer")
	errRefused = fault.At("origin", fault.Forbidden, "/login", "refused")
)

// world is a store with a fake origin, catalog and sessions. Each key starts with its window's number.
type world struct {
	*lease.Store
	t *testing.T

	mu              sync.Mutex // guards the rest
	video           *model.PublicVideo
	grants          map[model.SessionID]*model.Grant
	logins          map[model.Login]model.SignIn
	refuses         map[model.SessionID]bool
	leaseErr        error
	down            time.Time // since when the origin does not answer; zero while it does
	frozen          bool      // requests then time out instead of failing at once
	leases, singles int
}

// run runs a test in a bubble, with a video of 100 windows.
func run(t *testing.T, gate string, test func(w *world)) { runWith(t, gate, grace, test) }

func runWith(t *testing.T, gate string, grace time.Duration, test func(w *world)) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{t: t, video: &model.PublicVideo{ID: "v", Gate: json.RawMessage(gate), Manifest: &model.Manifest{KeyWindows: 100}},
			grants: map[model.SessionID]*model.Grant{}, logins: map[model.Login]model.SignIn{}, refuses: map[model.SessionID]bool{}}
		heard := func(model.VideoID) (at time.Time) {
			w.with(func() { at = cmp.Or(w.down, time.Now()) })
			return at
		}
		w.Store = lease.New(lease.Config{Grace: grace, Heard: heard,
			SignIn: func(l model.Login, _ model.Wallet) (who model.SignIn, _ error) {
				w.with(func() { who = w.logins[l] })
				return who, nil
			},
			SignerOf: func(r model.Receipt) (*x509.Certificate, error) {
				if r.Node == "removed" {
					return nil, errRefused
				}
				return &x509.Certificate{Subject: pkix.Name{OrganizationalUnit: []string{string(model.WatcherRole)}}}, nil
			}}, origin{w}, w, w)
		ctx, stop := context.WithCancel(t.Context())
		var running sync.WaitGroup
		running.Go(func() { _ = w.Run(ctx) })
		defer running.Wait()
		defer stop()
		test(w)
	})
}

func (w *world) with(do func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	do()
}

// pass lets time pass.
func (w *world) pass(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

// loseOrigin makes the origin stop answering.
func (w *world) loseOrigin(frozen bool) { w.with(func() { w.down, w.frozen = time.Now(), frozen }) }

// playsWithin is plays with a limit on the wait.
func (w *world) playsWithin(d time.Duration, g *model.Grant, window int) {
	w.t.Helper()
	begun := time.Now()
	if w.plays(g, window); time.Since(begun) > d {
		w.t.Fatalf("session %s waited %v, want at most %v", g.Session, time.Since(begun), d)
	}
}

// edit publishes a new version of the video.
func (w *world) edit(change func(*model.PublicVideo)) {
	w.with(func() {
		v := *w.video
		change(&v)
		w.video = &v
	})
}

// open opens a session with a login and a proof that last a day.
func (w *world) open(id model.SessionID, changes ...func(*model.Grant, *model.SignIn)) *model.Grant {
	w.mu.Lock()
	defer w.mu.Unlock()
	digest, _ := receipt.GateDigest(w.video.Gate)
	wallet := model.Wallet{1}
	who := model.SignIn{Wallet: wallet, Domain: "watch.example", At: time.Now()}
	g := &model.Grant{Session: id, Video: "v", Wallet: wallet, State: model.Active, Login: model.Login(id), File: w.video.Manifest.Number(),
		Proof: &model.Receipt{Decision: model.Granted, Wallet: wallet, GateDigest: digest, GoodUntil: time.Now().Add(24 * time.Hour)}}
	for _, change := range changes {
		change(g, &who)
	}
	w.grants[id], w.logins[g.Login] = g, who
	return g
}

func (w *world) plays(g *model.Grant, window int) {
	w.t.Helper()
	if key, err := w.Key(w.t.Context(), "v", window, g); err != nil || len(key) != 16 || key[0] != byte(window) {
		w.t.Fatalf("session %s, window %d: key %v, %v", g.Session, window, key, err)
	}
}

func (w *world) fails(g *model.Grant, want fault.Kind) {
	w.t.Helper()
	if key, err := w.Key(w.t.Context(), "v", 0, g); key != nil || fault.KindOf(err) != want {
		w.t.Fatalf("session %s: key %v, %v, want %v", g.Session, key, err, want)
	}
}

func (w *world) wantCalls(leases, singles int) {
	w.t.Helper()
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.leases != leases || w.singles != singles {
		w.t.Fatalf("%d requests for leases and %d for single keys, want %d and %d", w.leases, w.singles, leases, singles)
	}
}

func (w *world) wantLeases(n int) {
	w.t.Helper()
	if got := w.Len(); got != n {
		w.t.Fatalf("%d leases, want %d", got, n)
	}
}

func (w *world) Video(context.Context, model.VideoID) (*model.PublicVideo, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.video == nil {
		return nil, fault.New("catalog", fault.NotFound, "no such video")
	}
	return w.video, nil
}

func (w *world) CurrentGrant(id model.SessionID) *model.Grant {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.grants[id]
}

type origin struct{ w *world }

// hang waits as long as a client does for a frozen origin.
func (o origin) hang(ctx context.Context) {
	var frozen bool
	if o.w.with(func() { frozen = o.w.frozen }); frozen {
		select {
		case <-time.After(10 * time.Second):
		case <-ctx.Done():
		}
	}
}

func (o origin) Lease(ctx context.Context, r lease.Request) (lease.Terms, error) {
	o.hang(ctx)
	<-time.After(time.Millisecond) // so that a crowd arrives during the call
	w := o.w
	w.mu.Lock()
	defer w.mu.Unlock()
	w.leases++
	switch {
	case !w.down.IsZero():
		return lease.Terms{}, errDown
	case w.leaseErr != nil:
		return lease.Terms{}, w.leaseErr
	case w.refuses[r.Grant.Session]:
		return lease.Terms{}, errRefused
	}
	m, _, _ := w.video.File(r.Grant.File)
	t := lease.Terms{Revision: time.Duration(m.KeyWindows).String(), Term: term, LoginTTL: 48 * time.Hour}
	for n := r.First; t.Revision != r.Revision && n < min(m.KeyWindows, r.First+r.Windows); n++ {
		t.Keys = append(t.Keys, keyOf(n)...)
	}
	return t, nil
}

func (o origin) Key(ctx context.Context, _ model.VideoID, window int, g *model.Grant) ([]byte, error) {
	o.hang(ctx)
	w := o.w
	w.mu.Lock()
	defer w.mu.Unlock()
	w.singles++
	switch {
	case !w.down.IsZero():
		return nil, errDown
	case w.refuses[g.Session]:
		return nil, errRefused
	}
	return keyOf(window), nil
}

func keyOf(window int) []byte { return append([]byte{byte(window)}, make([]byte, 15)...) }
