package voucher

import (
	"context"
	"slices"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

var (
	signed  = model.Voucher{Chain: 1, Signature: []byte("signed")}
	errLost = fault.New("test", fault.Unavailable, "no answer")
)

// cluster has the edges a to d, which rank in that order, and an origin that forgets every voucher.
type cluster struct {
	edges  map[model.NodeName]*Store
	lost   []model.NodeName
	outage bool
	liar   model.NodeName
}

func newCluster(t *testing.T) *cluster {
	c := &cluster{edges: map[model.NodeName]*Store{}}
	nodes := []model.Node{{Name: "a"}, {Name: "b"}, {Name: "c"}, {Name: "d"}}
	for _, n := range nodes {
		c.edges[n.Name] = New(Config{
			Self:    n.Name,
			Holders: func(string) []model.Node { return nodes },
			Outage:  func() bool { return c.outage },
			Nodes:   c,
			Copies:  newCopies(t),
			Log:     zap.NewNop(),
		})
	}
	return c
}

func newCopies(t *testing.T) *Copies {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })

	copies, err := OpenCopies(db)
	if err != nil {
		t.Fatal(err)
	}
	return copies
}

func (c *cluster) KeepVoucher(context.Context, model.Voucher, time.Time) error {
	if c.outage {
		return errLost
	}
	return nil
}

func (c *cluster) Voucher(context.Context, model.VoucherID) (model.Voucher, error) {
	if c.outage {
		return model.Voucher{}, errLost
	}
	return model.Voucher{}, fault.New("test", fault.NotFound, "no such voucher")
}

func (c *cluster) CopyVoucher(_ context.Context, edge model.Node, v model.VoucherCopy) error {
	if slices.Contains(c.lost, edge.Name) {
		return errLost
	}
	return c.edges[edge.Name].Copies.Put(v)
}

func (c *cluster) VoucherAt(_ context.Context, edge model.Node, id model.VoucherID) (model.VoucherCopy, error) {
	switch {
	case slices.Contains(c.lost, edge.Name):
		return model.VoucherCopy{}, errLost
	case edge.Name == c.liar:
		return model.VoucherCopy{Voucher: model.Voucher{Chain: 1, Signature: []byte("forged")}}, nil
	}
	return c.edges[edge.Name].Copies.Get(id)
}

// signIn keeps the voucher at the edge d, and checks which edges have it afterwards.
func (c *cluster) signIn(t *testing.T, holders ...model.NodeName) {
	t.Helper()
	s := c.edges["d"]
	if err := s.Keep(t.Context(), signed, time.Now().Add(time.Hour)); err != nil {
		t.Fatal(err)
	}
	s.copy(t.Context(), <-s.queue)

	for name, edge := range c.edges {
		if _, err := edge.Copies.Get(signed.ID()); (err == nil) != slices.Contains(holders, name) {
			t.Errorf("copy at %s: %v, want copies at %v", name, err, holders)
		}
	}
}

func (c *cluster) finds(t *testing.T, edge model.NodeName) {
	t.Helper()
	if v, err := c.edges[edge].Voucher(t.Context(), signed.ID()); err != nil || v.ID() != signed.ID() {
		t.Errorf("%s finds %q, %v", edge, v.Signature, err)
	}
}

func TestVoucherOutlastsTheOriginItsEdgeAndOneCopy(t *testing.T) {
	c := newCluster(t)
	c.signIn(t, "a", "b")
	c.outage, c.lost = true, []model.NodeName{"a", "d"}
	c.finds(t, "c")
}

func TestVoucherFromAnOutageIsFoundAfterIt(t *testing.T) {
	c := newCluster(t)
	c.outage, c.lost = true, []model.NodeName{"a"}
	c.signIn(t, "b", "c", "d")
	c.outage, c.lost = false, nil
	c.finds(t, "a")
}

func TestCopiesDoNotReviveAnErasedVoucher(t *testing.T) {
	c := newCluster(t)
	c.signIn(t, "a", "b")
	for name, edge := range c.edges {
		if _, err := edge.Voucher(t.Context(), signed.ID()); fault.KindOf(err) != fault.NotFound {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestViewerSignsInAgainOnlyIfNoEdgeCanHaveTheVoucher(t *testing.T) {
	c := newCluster(t)
	c.outage, c.liar = true, "a"
	for want, lost := range map[fault.Kind][]model.NodeName{fault.NotFound: nil, fault.Unavailable: {"b"}} {
		c.lost = lost
		if _, err := c.edges["d"].Voucher(t.Context(), signed.ID()); fault.KindOf(err) != want {
			t.Errorf("without %v: %v, want %v", lost, err, want)
		}
	}
}

func TestCopiesAreLimitedInSizeAndAge(t *testing.T) {
	c, soon := newCopies(t), time.Now().Add(time.Hour)
	if err := c.Put(model.VoucherCopy{Voucher: signed, Until: soon.Add(maxLife)}); fault.KindOf(err) != fault.Invalid {
		t.Errorf("for too long: %v", err)
	}
	if err := c.Put(model.VoucherCopy{Voucher: signed, Until: soon}); err != nil {
		t.Fatal(err)
	}

	other := model.Voucher{Chain: 2, Signature: signed.Signature}
	c.limit, c.counted = c.bytes, time.Time{}
	if err := c.Put(model.VoucherCopy{Voucher: other, Until: soon}); fault.KindOf(err) != fault.TooMany {
		t.Errorf("into a full store: %v", err)
	}

	id := signed.ID()
	if err := c.rows.Delete(id[:]); err != nil {
		t.Fatal(err)
	}
	c.counted = time.Time{}
	if err := c.Put(model.VoucherCopy{Voucher: other, Until: soon}); err != nil {
		t.Errorf("after the first has gone: %v", err)
	}
}
