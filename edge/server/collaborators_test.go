package server_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/ipfs/go-cid"
	"github.com/multiformats/go-multihash"

	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	ticket        = "the-ticket"
	foreignTicket = "ticket-of-another-edge"
	session       = model.SessionID("s1")
	video         = model.VideoID("v1")
)

var viewer = model.Wallet{0xab}

// large exceeds all flow control windows, so that a client that stops reading blocks the server.
var (
	large    = bytes.Repeat([]byte("0123456789abcdef"), 1<<20)
	largeSum = sha256.Sum256(large)
)

// fakes has all collaborators of a server, with one video, one session and one viewer.
type fakes struct {
	renewed atomic.Pointer[model.Ticket] // of the session's latest renewal

	t testing.TB

	// Sessions.
	grant     atomic.Pointer[model.Grant]
	endGrant  context.CancelCauseFunc
	id        atomic.Pointer[model.SessionID]
	denied    atomic.Pointer[server.Denied]
	states    chan model.SessionInfo
	openedBy  atomic.Pointer[model.Viewer]
	signedOut atomic.Pointer[model.Viewer]
	viewAge   atomic.Int64 // age of the view of chain 1, in ns; negative if it was never confirmed

	// Sign-in.
	contractError atomic.Pointer[error] // whether a contract confirms its account's signature: points to nil for yes, nil for no
	kept          atomic.Pointer[model.Voucher]

	// The node.
	others      others
	drain       drain
	load        load
	unready     atomic.Pointer[error]
	keyRequests atomic.Pointer[func()] // called for each key

	mu     sync.Mutex // guards the rest
	facts  model.PublicVideo
	blocks map[string][]byte
	nonces map[string]bool
	gate   chan struct{} // nil if the origin answers at once; see holdOrigin
}

func newFakes(t testing.TB) *fakes {
	f := &fakes{t: t, blocks: map[string][]byte{}, nonces: map[string]bool{}, states: make(chan model.SessionInfo, 8)}
	segments := []model.Segment{{Blob: f.blob([]byte("segment zero"))}, {Blob: f.blob([]byte("segment one"))}, {Blob: f.summed(large, largeSum)}}
	f.facts = model.PublicVideo{ID: video, Title: "T", Gate: json.RawMessage(`{"allow":["` + viewer.String() + `"]}`), Manifest: &model.Manifest{
		Video: video, Duration: 40 * time.Second, Master: f.blob([]byte("#EXTM3U\n")), KeyWindow: 2, KeyWindows: 10,
		Renditions: []model.RenditionContent{{Rendition: model.Rendition{Name: "720p", Kind: model.VideoRendition},
			Playlist: f.blob([]byte("#EXTM3U\n#media\n")), Init: f.blob([]byte("init")), Segments: segments}},
	}}
	f.drain.changed = make(chan struct{})
	f.others.changed = make(chan struct{})
	f.newSession()
	return f
}

// blob stores a blob at the origin.
func (f *fakes) blob(b []byte) model.Blob { return f.summed(b, sha256.Sum256(b)) }

func (f *fakes) summed(b []byte, sum [sha256.Size]byte) model.Blob {
	mh, err := multihash.Encode(sum[:], multihash.SHA2_256)
	if err != nil {
		f.t.Fatal(err)
	}
	id := cid.NewCidV1(cid.Raw, mh).String()
	f.mu.Lock()
	defer f.mu.Unlock()
	f.blocks[id] = b
	return model.Blob{CID: id, Size: int64(len(b))}
}

// holdOrigin makes each block wait for two values of the returned channel. The first shows that
// the block was requested, the second releases it.
func (f *fakes) holdOrigin() chan<- struct{} {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.gate = make(chan struct{})
	return f.gate
}

func (f *fakes) Fetch(ctx context.Context, blob model.Blob, i int, w cache.Sink) error {
	leaf := blob.Blocks()[i]
	w.Trust()
	f.mu.Lock()
	b, gate := f.blocks[leaf.CID], f.gate
	f.mu.Unlock()
	for range 2 {
		if gate == nil {
			break
		}
		select {
		case <-gate:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	if _, err := w.Write(b); err != nil {
		return err
	}
	return w.Prove()
}

func (f *fakes) Missed(model.VideoID, string, int) {}
func (f *fakes) Served(model.VideoID, string, int) {}

func (f *fakes) Video(_ context.Context, id model.VideoID) (*model.PublicVideo, error) {
	if id != video && !id.IsPreview() {
		return nil, fault.New("fake", fault.NotFound, "no video %q", id)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	v := f.facts
	return &v, nil
}

// changeVideo changes the facts. The function gets a copy of the manifest, so it may change that
// too.
func (f *fakes) changeVideo(change func(*model.PublicVideo)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	m := *f.facts.Manifest
	m.Renditions = append([]model.RenditionContent(nil), m.Renditions...)
	f.facts.Manifest = &m
	change(&f.facts)
}

func (f *fakes) Key(_ context.Context, _ model.VideoID, window int, _ *model.Grant) ([]byte, error) {
	if called := f.keyRequests.Load(); called != nil {
		(*called)()
	}
	return bytes.Repeat([]byte{byte(window)}, 16), nil
}

// newSession replaces the session, under the same ticket.
func (f *fakes) newSession() {
	id := session
	if was := f.id.Load(); was != nil {
		id = *was + "-again"
	}
	f.id.Store(&id)
	f.allow()
}

// allow publishes an active grant.
func (f *fakes) allow() {
	ctx, cancel := context.WithCancelCause(context.Background())
	f.endGrant = cancel
	f.grant.Store(&model.Grant{Session: *f.id.Load(), Video: video, Wallet: viewer, State: model.Active, Context: ctx,
		ExpiresAt: time.Now().Add(time.Hour), Chains: []model.ChainID{1}, MaxStaleness: time.Minute})
}

// end ends the grant as a session does: it publishes the new grant before it ends the context of
// the old one.
func (f *fakes) end(state model.SessionState, kind fault.Kind) {
	end := f.endGrant
	ctx, cancel := context.WithCancelCause(context.Background())
	cause := fault.New("session", kind, "the grant ended")
	cancel(cause)
	f.grant.Store(&model.Grant{Session: session, Video: video, State: state, Context: ctx})
	end(cause)
}

func (f *fakes) revoke() { f.end(model.RevokedState, fault.Revoked) }

func (f *fakes) Open(_ context.Context, _ model.VideoID, v model.Viewer) (model.SessionInfo, model.Ticket, error) {
	f.openedBy.Store(&v)
	if d := f.denied.Load(); d != nil {
		return model.SessionInfo{}, "", d
	}
	return model.SessionInfo{Session: session, Video: video, State: model.Active}, ticket, nil
}

func (f *fakes) Grant(t model.Ticket) *model.Grant {
	if t != ticket {
		return nil
	}
	return f.grant.Load()
}

func (f *fakes) Adopt(_ context.Context, t model.Ticket) (*model.Grant, error) {
	if t != foreignTicket {
		return nil, fault.New("fake", fault.NotFound, "no such session")
	}
	return f.grant.Load(), nil
}

func (f *fakes) Info(id model.SessionID) (model.SessionInfo, error) {
	return model.SessionInfo{Session: id, State: f.grant.Load().State, Block: 7}, nil
}

func (f *fakes) Wallet(id model.SessionID) (model.Wallet, error) {
	if id != session {
		return model.Wallet{}, fault.New("fake", fault.NotFound, "no such session")
	}
	return viewer, nil
}

func (f *fakes) Subscribe(model.SessionID) (<-chan model.SessionInfo, func(), error) {
	return f.states, func() {}, nil
}

func (f *fakes) CloseTicket(id model.SessionID, t model.Ticket) error {
	if t != ticket || id != session {
		return fault.New("fake", fault.NotFound, "no such session")
	}
	f.end(model.Closed, fault.NotFound)
	return nil
}

func (f *fakes) CloseAs(id model.SessionID, v model.Viewer) error {
	if id != session || v.Wallet != viewer {
		return fault.New("fake", fault.NotFound, "no such session")
	}
	f.end(model.Closed, fault.NotFound)
	return nil
}

func (f *fakes) Waiting() int                 { return 0 }
func (f *fakes) Crowded() bool                { return false }
func (f *fakes) SignOut(v model.Viewer) error { f.signedOut.Store(&v); return nil }
func (f *fakes) SignedOut(l model.LoginID) bool {
	v := f.signedOut.Load()
	return v != nil && v.Login == l
}

func (f *fakes) Confirmed(model.ChainID) (time.Time, bool) {
	age := f.viewAge.Load()
	return time.Now().Add(-time.Duration(age)), age >= 0
}

func (f *fakes) Ready() error {
	if err := f.unready.Load(); err != nil {
		return *err
	}
	return nil
}

func (f *fakes) Issue(domain string, a model.Address, _ model.ChainID, contractAccount bool) (signin.Challenge, error) {
	c := signin.Challenge{Message: domain + " " + a.String(), Nonce: "n1"}
	if contractAccount {
		c.Claim = "c1"
	}
	return c, nil
}

// Verify accepts three signatures: "good" by a key, "contract" by a contract account, and "0x" by
// an account that signs on chain.
func (f *fakes) Verify(message, signature, claim, _ string) (signin.Proof, error) {
	proof := signin.Proof{Address: viewer, Domain: message, Nonce: "n1"}
	forScreen(message, &proof)
	switch {
	case claim != "" && claim != "c1":
		return signin.Proof{}, fault.New("fake", fault.Unauthorized, "wrong claim")
	case signature == "good":
		return proof, nil
	case signature != "contract" && signature != "0x":
		return signin.Proof{}, fault.New("fake", fault.Unauthorized, "bad signature")
	}
	proof.OnChain = signature == "0x"
	proof.Voucher = &model.Voucher{Chain: 5, Wallet: viewer, Signature: []byte("s")}
	proof.Signer = model.Address{0x12}
	return proof, nil
}

func (f *fakes) Consume(_ context.Context, nonce string, _ time.Time) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.nonces[nonce] {
		return fault.New("fake", fault.Conflict, "used")
	}
	f.nonces[nonce] = true
	return nil
}

func (f *fakes) CheckLogin(context.Context, model.Voucher) (bool, error) {
	if err := f.contractError.Load(); err != nil {
		return *err == nil, *err
	}
	return false, nil
}

func (f *fakes) Keep(_ context.Context, v model.Voucher, _ time.Time) error {
	f.kept.Store(&v)
	return nil
}

// others are the other edges.
type others struct {
	mu          sync.Mutex // guards the rest
	takeViewers []string
	full        []string // edges that take only existing sessions
	inSight     []string
	better      []string // edges to which viewers should move
	changed     chan struct{}
}

// set replaces the other edges.
func (o *others) set(takeViewers, full, inSight []string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.takeViewers, o.full, o.inSight = takeViewers, full, inSight
	close(o.changed)
	o.changed = make(chan struct{})
}

// Better returns the edges of better.
func (o *others) Better(string) []string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.better
}

func (o *others) ForViewers(string) []string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.takeViewers
}

func (o *others) ForSession(string, string) []string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return append(append([]string(nil), o.takeViewers...), o.full...)
}

// prefer makes an edge better than this one.
func (o *others) prefer(edge string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.better = []string{edge}
}

func (o *others) All() []string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.inSight
}

func (o *others) Changed() <-chan struct{} {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.changed
}

// drain tells whether the edge is draining.
type drain struct {
	mu      sync.Mutex // guards the rest
	on      bool
	changed chan struct{}
}

func (d *drain) set(on bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.on = on
	close(d.changed)
	d.changed = make(chan struct{})
}

func (d *drain) Draining() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.on
}

func (d *drain) Changed() <-chan struct{} {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.changed
}
