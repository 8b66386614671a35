package webhook

import (
	"bytes"
	"context"
	"encoding/hex"
	"encoding/json"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// EraseWallet removes the logged responses that name a wallet, as those of receivers that echo the event do.
// Deliveries store nothing else of their event but its id, type and video.
func (h *Hooks) EraseWallet(ctx context.Context, w model.Wallet) error {
	const op = "origin/events/webhook.EraseWallet"
	digits := hex.AppendEncode(nil, w[:])
	for from := []byte(nil); ctx.Err() == nil; {
		rows, next, err := h.cfg.DB.Page("webhook_delivery", from, nil)
		if err != nil {
			return fault.Wrap(op, err)
		}
		var changed []kv.StoredRow
		for _, r := range rows {
			var d Delivery
			if !bytes.Contains(bytes.ToLower(r.Value), digits) || json.Unmarshal(r.Value, &d) != nil {
				continue
			}
			d.Response = ""
			if r.Value, err = compat.Rewrite(r.Value, d); err != nil {
				return fault.Wrap(op, err)
			}
			changed = append(changed, r)
		}
		if err := h.cfg.DB.Import(changed); err != nil || next == nil {
			return fault.Wrap(op, err)
		}
		from = next
	}
	return fault.As(op, fault.Unavailable, ctx.Err())
}
