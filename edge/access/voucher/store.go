// Package voucher keeps the logins of passkeys and contract accounts usable at every edge, with or without an origin.
//
// Such a login has only the id of its voucher. An origin stores the voucher, and two edges keep a copy, in different
// regions if there are any. The id is the voucher's hash, so a copy needs no trust. A voucher admits nobody by itself: the
// login expires on its own, and a watcher checks the signature.
package voucher

import (
	"context"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	wantedCopies = 2
	// maxHolders is how many edges may get a copy, and are asked for one. It allows for edges that fail, or join later.
	maxHolders = 6
	// Each copy waits for a round trip to another region, so many run at once. The queue is for a rush of logins.
	copiers   = 64
	maxQueued = 16_384
	// copyWait is how long a login that no origin has stored waits for its copies. Its session may begin at another edge.
	copyWait = time.Second
	// briefWait is how long a look-up waits for an origin if it can do without.
	briefWait = 200 * time.Millisecond
)

// Nodes calls origins and other edges; an *edge/content/upstream.Client implements it.
type Nodes interface {
	KeepVoucher(ctx context.Context, v model.Voucher, until time.Time) error
	Voucher(ctx context.Context, id model.VoucherID) (model.Voucher, error)
	CopyVoucher(ctx context.Context, edge model.Node, v model.VoucherCopy) error
	VoucherAt(ctx context.Context, edge model.Node, id model.VoucherID) (model.VoucherCopy, error)
}

// Config configures a Store. All fields are required.
type Config struct {
	Self model.NodeName
	// Holders ranks the edges for a key, in the same way on every edge.
	Holders func(key string) []model.Node
	// Outage reports whether origins have been silent for longer than a restart takes.
	Outage func() bool
	Nodes  Nodes
	Copies *Copies
	Log    *zap.Logger
}

// Store stores and finds vouchers. Safe for concurrent use.
type Store struct {
	Config
	queue chan job
}

// job is a voucher that waits to be copied.
type job struct {
	voucher model.VoucherCopy
	done    chan struct{}
}

// New returns a Store. The caller must call Run.
func New(cfg Config) *Store {
	cfg.Log = cfg.Log.Named("voucher")
	return &Store{Config: cfg, queue: make(chan job, maxQueued)}
}

// Run makes the copies until ctx ends.
func (s *Store) Run(ctx context.Context) error {
	var running sync.WaitGroup
	for range copiers {
		running.Go(func() {
			for {
				select {
				case j := <-s.queue:
					s.copy(ctx, j)
				case <-ctx.Done():
					return
				}
			}
		})
	}
	running.Wait()
	return nil
}

// Keep returns once a voucher is on an origin's disk or, during an outage, on this edge's.
func (s *Store) Keep(ctx context.Context, v model.Voucher, until time.Time) error {
	c := model.VoucherCopy{Voucher: v, Until: until}
	if !s.Outage() {
		err := s.Nodes.KeepVoucher(ctx, v, until)
		if err == nil {
			s.enqueue(c)
		}
		if err == nil || !s.Outage() {
			return err
		}
	}

	c.Standalone = true
	if err := s.Copies.Put(c); err != nil {
		return err
	}
	select {
	case <-s.enqueue(c):
	case <-time.After(copyWait):
	case <-ctx.Done():
	}
	return nil
}

func (s *Store) enqueue(v model.VoucherCopy) (done <-chan struct{}) {
	j := job{voucher: v, done: make(chan struct{})}
	select {
	case s.queue <- j:
	default:
		s.Log.Warn("voucher not copied: the queue is full", zap.String("wallet", v.Wallet.Short()))
		close(j.done)
	}
	return j.done
}

func (s *Store) copy(ctx context.Context, j job) {
	defer close(j.done)

	copies := 0
	for _, edge := range s.holders(j.voucher.ID()) {
		if err := s.copyTo(ctx, edge, j); err != nil {
			if ctx.Err() == nil {
				s.Log.Warn("voucher not copied", zap.String("peer", string(edge.Name)), zap.Error(err))
			}
			continue
		}

		copies++
		if copies == wantedCopies {
			return
		}
	}
}

func (s *Store) copyTo(ctx context.Context, edge model.Node, j job) error {
	if edge.Name == s.Self {
		return s.Copies.Put(j.voucher)
	}
	return s.Nodes.CopyVoucher(ctx, edge, j.voucher)
}

func (s *Store) holders(id model.VoucherID) []model.Node {
	all := s.Holders(id.String())
	return all[:min(len(all), maxHolders)]
}

// Voucher finds a voucher. NotFound means that the viewer must sign in again.
func (s *Store) Voucher(ctx context.Context, id model.VoucherID) (model.Voucher, error) {
	c, copyErr := s.Copies.Get(id)
	v, originErr := s.fromOrigin(ctx, id, copyErr == nil || s.Outage())
	if originErr == nil {
		return v, nil
	}
	if copyErr != nil {
		c, copyErr = s.fromEdges(ctx, id)
	}

	wasErased := fault.KindOf(originErr) == fault.NotFound && !c.Standalone
	switch {
	case wasErased:
		return model.Voucher{}, originErr
	case copyErr == nil || s.Outage():
		return c.Voucher, copyErr
	}
	return model.Voucher{}, originErr
}

// fromOrigin also finds the vouchers that this edge has recently exchanged with an origin.
func (s *Store) fromOrigin(ctx context.Context, id model.VoucherID, briefly bool) (model.Voucher, error) {
	if briefly {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, briefWait)
		defer cancel()
	}
	return s.Nodes.Voucher(ctx, id)
}

// fromEdges asks all holders at once, because some may be in the lost region. It fails with NotFound only if each says so.
func (s *Store) fromEdges(ctx context.Context, id model.VoucherID) (model.VoucherCopy, error) {
	const op = "edge/access/voucher.Voucher"
	type answer struct {
		voucher model.VoucherCopy
		err     error
	}
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	answers, asked := make(chan answer, maxHolders), 0
	for _, edge := range s.holders(id) {
		if edge.Name == s.Self {
			continue
		}
		asked++
		asking.Go(func() {
			v, err := s.Nodes.VoucherAt(ctx, edge, id)
			answers <- answer{v, err}
		})
	}

	failure := fault.New(op, fault.NotFound, "no edge has the voucher")
	for range asked {
		switch a := <-answers; {
		case a.err == nil && a.voucher.ID() == id:
			return a.voucher, nil
		case a.err != nil && fault.KindOf(a.err) != fault.NotFound:
			failure = fault.Hide(op, fault.Unavailable, "the server that has this login is offline: try again later", a.err)
		}
	}
	return model.VoucherCopy{}, failure
}
