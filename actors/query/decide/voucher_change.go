package decide

import (
	"context"
	"sync"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// maxVoucherChanges bounds the reports that an edge takes at a time.
	maxVoucherChanges = 64
	// A watcher sends a report up to reportTries times. If none arrives, the edge's sessions
	// notice the change by their own rechecks.
	reportTries      = 3
	reportRetryPause = 200 * time.Millisecond // doubling
)

// Listener is notified when a contract answers differently about a voucher. It must not block.
type Listener interface {
	VoucherChanged(id model.VoucherID, block model.BlockRef)
}

// VoucherChangeService receives, on an edge, reports of changed vouchers.
type VoucherChangeService struct {
	kit      kit.Kit
	listener Listener
}

// NewVoucherChangeService makes a VoucherChangeService, which receives while Run is running.
func NewVoucherChangeService(k kit.Kit, l Listener) *VoucherChangeService {
	return &VoucherChangeService{kit: k, listener: l}
}

// Run receives reports until ctx ends.
func (s *VoucherChangeService) Run(ctx context.Context) error {
	return kit.ServeOne(ctx, s.kit, kit.Turns, maxVoucherChanges, model.WatcherRole, s.receive)
}

func (s *VoucherChangeService) receive(_ context.Context, m *v1.VoucherTurned) (*v1.VoucherTurnedReply, error) {
	block, err := codec.BlockRefOf(m.GetBlock())
	if err != nil {
		return nil, err
	}
	if len(m.GetId()) != len(model.VoucherID{}) || block.Chain == 0 {
		return nil, fault.New("actors/query/decide.VoucherChangeService", fault.Invalid, "voucher id has %d bytes, want %d; chain %d", len(m.GetId()), len(model.VoucherID{}), block.Chain)
	}
	s.listener.VoucherChanged(model.VoucherID(m.GetId()), block)
	return &v1.VoucherTurnedReply{}, nil
}

// VoucherReporter reports changed vouchers to edges. Safe for concurrent use.
type VoucherReporter struct {
	asker  Asker
	viewer Viewer
}

// NewVoucherReporter makes a VoucherReporter.
func NewVoucherReporter(a Asker, v Viewer) *VoucherReporter { return &VoucherReporter{a, v} }

// SignatureChanged reports a changed voucher to those of the edges that are in the view, with a few retries.
// It returns once all have acknowledged it, the retries are used up or ctx ends.
func (t *VoucherReporter) SignatureChanged(ctx context.Context, edges []model.NodeName, id model.VoucherID, block model.BlockRef) {
	view := t.viewer.View()
	var all sync.WaitGroup
	for _, name := range edges {
		if n, ok := view.Node(name); ok && n.Has(model.EdgeRole) {
			all.Go(func() { t.report(ctx, n, &v1.VoucherTurned{Id: id[:], Block: codec.BlockRef(block)}) })
		}
	}
	all.Wait()
}

func (t *VoucherReporter) report(ctx context.Context, n model.Node, m *v1.VoucherTurned) {
	pauses := backoff.ExponentialBackOff{InitialInterval: reportRetryPause, Multiplier: 2, MaxInterval: reportRetryPause << reportTries}
	for range reportTries {
		if _, err := t.asker.Ask(ctx, n, kit.Turns, m); err == nil {
			return
		}
		select {
		case <-time.After(pauses.NextBackOff()):
		case <-ctx.Done():
			return
		}
	}
}
