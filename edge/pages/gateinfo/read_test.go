package gateinfo

import (
	"context"
	"encoding/json"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	coldRead     = 600 * time.Millisecond
	hangingChain = 2
)

// distantWatcher takes coldRead for each question. All contracts but two are sales.
type distantWatcher struct{ unreadable, other model.SaleRef }

func (w distantWatcher) Describe(ctx context.Context, _ json.RawMessage, _ model.Wallet, _ []model.BlockRef, refs []model.SaleRef) (
	d model.RefusalDetails, err error,
) {
	if refs[0].Chain == hangingChain {
		<-ctx.Done()
	}
	select {
	case <-time.After(coldRead):
	case <-ctx.Done():
		return d, ctx.Err()
	}

	for _, ref := range refs {
		if ref == w.unreadable {
			err = errors.New("no answer")
		} else if ref != w.other {
			d.Sales = append(d.Sales, model.Sale{SaleRef: ref, Pass: model.Address{1}})
		}
	}
	if len(d.Sales) > 0 {
		return d, nil
	}
	return d, err
}

func salesOn(chain model.ChainID, n int) (refs []model.SaleRef) {
	for i := range n {
		refs = append(refs, model.SaleRef{Chain: chain, Contract: model.Address{1, byte(i)}})
	}
	return refs
}

func TestManySalesAreReadWhileAnotherChainHangs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := New(distantWatcher{})
		go func() { _ = c.Run(t.Context()) }()
		lookUp(c, salesOn(hangingChain, 96))
		time.Sleep(time.Second)

		refs := salesOn(1, 96)
		lookUp(c, refs)
		time.Sleep(gatherTime + 3*coldRead)
		synctest.Wait()
		if sales, pending := lookUp(c, refs); len(sales) != len(refs) || pending {
			t.Errorf("%d sales, pending %v", len(sales), pending)
		}
	})
}

func TestAnUnreadableSaleHidesNoOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		refs := salesOn(1, 16)
		c := New(distantWatcher{unreadable: refs[0], other: refs[15]})
		go func() { _ = c.Run(t.Context()) }()
		lookUp(c, refs)
		c.Wait(t.Context())

		wantKnowledge(t, c, refs[0], Unreadable)
		wantKnowledge(t, c, refs[15], NotASale)
		for _, ref := range refs[1:15] {
			wantKnowledge(t, c, ref, Known)
		}
	})
}

// lookUp returns the sales that are known, and whether another is being read.
func lookUp(c *Cache, refs []model.SaleRef) (sales []model.Sale, pending bool) {
	for _, ref := range refs {
		sale, knowledge := c.Sale(ref)
		if knowledge == Known {
			sales = append(sales, sale)
		}
		pending = pending || knowledge == Reading
	}
	return sales, pending
}
