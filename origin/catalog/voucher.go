package catalog

import (
	"context"
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxVoucherLife is the longest time that a voucher is kept: the longest login, the longest session after it, and a day for
// clocks that differ.
const maxVoucherLife = 32 * 24 * time.Hour

// KeepVoucher stores the signature with which a contract account signed in, until the login and its sessions have ended.
// Storing it again is harmless.
func (c *Catalog) KeepVoucher(ctx context.Context, v model.Voucher, until time.Time) error {
	const op = "origin/catalog.KeepVoucher"
	if n := len(v.Signature); v.Chain == 0 || n == 0 || n > model.MaxSignatureBytes {
		return fault.At(op, fault.Invalid, "voucher", "bad voucher: signature of %d bytes, chain %d", n, v.Chain)
	}
	left := until.Sub(c.cfg.Now())
	if left <= 0 || left > maxVoucherLife {
		return fault.At(op, fault.Invalid, "until", "%s from now, limit %s", left, maxVoucherLife)
	}
	if err := alive(ctx, op); err != nil {
		return err
	}
	raw, err := json.Marshal(v)
	if err != nil {
		return fault.Wrap(op, err)
	}
	id := v.ID()
	return fault.Wrap(op, c.vouchers.PutTTL(id[:], raw, left))
}

// Voucher returns a stored voucher, NotFound if it is unknown or expired.
func (c *Catalog) Voucher(ctx context.Context, id model.VoucherID) (model.Voucher, error) {
	const op = "origin/catalog.Voucher"
	if err := alive(ctx, op); err != nil {
		return model.Voucher{}, err
	}
	raw, err := c.vouchers.Get(id[:])
	if err != nil {
		return model.Voucher{}, fault.Wrap(op, err)
	}
	var v model.Voucher
	return v, fault.As(op, fault.Internal, json.Unmarshal(raw, &v))
}
