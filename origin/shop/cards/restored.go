package cards

import (
	"context"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes/adoption"
)

// This file brings back what a restored database lacks besides orders.

// notTakenBack is the detail of a reversed order whose collection is unknown. Release 0.5 stores the same words.
const notTakenBack = "its pass could not be taken back, because this origin does not know the collection"

// periodOf is how long a pass of a membership lasts, for lack of the collection's own duration.
var periodOf = map[string]time.Duration{"month": 30 * 24 * time.Hour, "year": 365 * 24 * time.Hour}

func (s *Service) knowsCollection(contract model.Address) bool {
	_, err := s.cfg.Passes.Collections.Get(contract)
	return err == nil
}

// adoptCollection has the collection of a session adopted, if the database lacks it. Our signature on the metadata
// proves that this origin has sold it. It fails only if another attempt may succeed soon.
func (st *settlement) adoptCollection(ctx context.Context) error {
	t := st.signed
	if t.Order != st.order.ID {
		return nil
	}

	sold := adoption.Sold{Contract: t.Contract, Order: t.PassOrder, Lasts: t.Lasts, At: st.order.PaidAt, Identity: t.Collection}
	if t.Every != "" {
		sold.Lasts = int64(periodOf[t.Every] / time.Second)
	}

	err := st.cfg.Passes.Collections.AdoptSold(ctx, sold)
	if kind := fault.KindOf(err); err != nil && (kind == fault.NotFound || kind == fault.Conflict) {
		st.notAdopted = err
		return nil
	}
	return err
}

// mayTakeBackNow reports whether a reversed order that has lacked its collection deserves another attempt: once after
// each start, and when something else has led to the adoption. Needs s.mu.
func (s *Service) mayTakeBackNow(o order) bool {
	return o.Detail == notTakenBack && (s.polledAt.IsZero() || s.knowsCollection(o.Contract))
}

// restorePortal makes sure that members can cancel, if the backup is older than the first membership on sale.
func (s *Service) restorePortal(ctx context.Context) {
	a, err := s.connected()
	if err != nil || a.PortalURL != "" {
		return
	}
	members := s.selectOrders(func(o order) bool { return o.Subscription.Runs() })
	if len(members) == 0 {
		return
	}

	if err := s.setUpPortal(ctx, a, Sale{Terms: Terms{Every: members[0].Every}}); err != nil && ctx.Err() == nil {
		s.cfg.Log.Warn("portal for members not set up", zap.Error(err)) // the next poll tries again
	}
}
