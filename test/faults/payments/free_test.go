package payments

import (
	"context"
	"fmt"
	"math/big"
	"net/http"
	"strings"
	"sync"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/security/passkey/passkeytest"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// claimFree asks for a free pass on a new passkey, once.
func (g *giveaway) claimFree(ctx context.Context) error {
	in := map[string]any{"video": g.video, "sale": g.sale, "passkey": passkeytest.New().Key, "request_id": strings.Repeat("r", 16)}
	return g.call(ctx, http.MethodPost, "/v1/claims:free", in, nil)
}

// flood takes free passes on new passkeys, from several pages at once, until nothing more is paid for today. It
// returns how many have arrived.
func (g *giveaway) flood() (arrived int) {
	g.t.Helper()
	wait.Eventually(g.t, "free claims have used up their budget", func(ctx context.Context) error {
		var pages sync.WaitGroup
		refusals := make([]error, 8)
		for i := range refusals {
			pages.Go(func() { refusals[i] = g.claimFree(ctx) })
		}
		pages.Wait()
		orders, err := g.orders(ctx)
		if err != nil {
			return err
		}
		arrived = 0
		for id, o := range orders {
			switch {
			case !strings.HasPrefix(id, "free-"):
			case o.State == "claimed":
				arrived++
			case !strings.Contains(o.Detail, "continues tomorrow"):
				return fmt.Errorf("order %s is %s", id, o.State)
			}
		}
		if err := g.claimFree(ctx); fault.KindOf(err) != fault.TooMany || !strings.Contains(err.Error(), "too many free passes") {
			return fmt.Errorf("another claim: %v", err)
		}
		return nil
	})
	return arrived
}

// newFloodable returns a giveaway whose daily limit is so many wei more than it has spent. Its viewers come from one
// address, which stands for a botnet.
func newFloodable(t *testing.T, wei int64) *giveaway {
	g := newGiveaway(t, setup{})
	g.origin.Config.Origin.Claims.PerAddress = 10_000
	g.allowOnly(big.NewInt(wei))
	return g
}

func TestAfterAFloodOfFreeClaimsALinkStillGivesItsPass(t *testing.T) {
	g := newFloodable(t, 60*mintReservation)
	before := g.spent()
	arrived := g.flood()
	t.Logf("%d free passes arrived, for %v wei of a limit of %v", arrived, new(big.Int).Sub(g.spent(), before), g.limit)
	if arrived == 0 || arrived >= 100 {
		t.Fatalf("%d free passes arrived: the budget must be what stops them", arrived)
	}

	// A shop makes its links only when somebody pays.
	paid := g.links("paid", 40)
	g.rush(paid)
	g.arrived(paid)
	g.wantWithinLimit()
}

func TestFreeClaimsLeaveTheBudgetOfUnusedLinks(t *testing.T) {
	g := newFloodable(t, 60*mintReservation)
	g.links("unused", 200) // about a day's share
	wait.Eventually(t, "the free pass is not offered", func(ctx context.Context) error {
		err := g.call(ctx, http.MethodPost, "/v1/claims:readFree", map[string]string{"video": g.video, "sale": g.sale}, nil)
		if fault.KindOf(err) != fault.TooMany {
			return fmt.Errorf("the answer is %v", err)
		}
		return nil
	})
	wait.Eventually(t, "a claim is refused", func(ctx context.Context) error {
		switch err := g.claimFree(ctx); {
		case err == nil:
			return fmt.Errorf("%w: it was accepted", wait.ErrPermanent)
		case fault.KindOf(err) != fault.TooMany: // passkeys need an edge, which the restarted origin may not know yet
			return err
		}
		return nil
	})
}
