package upstream

import (
	"context"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxVouchers limits the vouchers in memory to about 130 MB. Most signatures are a tenth of the largest.
	maxVouchers = 16384
	// voucherWait is how long an origin has to say that a cached voucher has ended.
	voucherWait = 200 * time.Millisecond
)

// voucherCache holds the vouchers that this edge has stored or fetched. A voucher's id is its hash, so it never changes.
type voucherCache = *lru.Cache[model.VoucherID, model.Voucher]

func newVoucherCache() voucherCache {
	c, _ := lru.New[model.VoucherID, model.Voucher](maxVouchers) // fails only for a size below 1
	return c
}

// Voucher gets a voucher that an edge stored. It fails with NotFound only if no origin has it. If no origin responds at
// once, it returns the copy that this edge has seen. That admits nobody by itself: the login expires on its own, and a
// watcher still checks the signature.
func (c *Client) Voucher(ctx context.Context, id model.VoucherID) (model.Voucher, error) {
	cached, known := c.vouchers.Get(id)
	if known {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, voucherWait+c.extraTime)
		defer cancel()
	}
	v, err := c.fetchVoucher(ctx, id)
	switch {
	case err == nil:
		c.vouchers.Add(id, v)
	case fault.KindOf(err) == fault.NotFound:
		c.vouchers.Remove(id)
	case known && retryable(err):
		return cached, nil
	}
	return v, err
}
