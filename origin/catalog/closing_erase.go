package catalog

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// anonymizeEvery is how often wallets are removed from expired closings.
const anonymizeEvery = time.Hour

// AnonymizeClosings removes the wallets from expired closings until ctx ends. Their feed is limited by count,
// so on a quiet origin it would keep them for years.
func (c *Catalog) AnonymizeClosings(ctx context.Context, log *zap.Logger) error {
	tick := time.NewTicker(anonymizeEvery)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return nil
		}
		if err := c.anonymizeFeed(ctx, c.expired); err != nil && ctx.Err() == nil {
			log.Warn("wallets of expired closings not removed", zap.Error(err))
		}
	}
}

func (c *Catalog) expired(cl model.Closing) bool { return !cl.Until.After(c.cfg.Now()) }

// eraseFromClosings removes a wallet from its closed sessions. An ended login keeps it until it expires, because
// edges find the login's sessions by their wallet.
func (c *Catalog) eraseFromClosings(ctx context.Context, w model.Wallet) error {
	erase := func(cl model.Closing) bool { return cl.Wallet == w && (!cl.IsLogin() || c.expired(cl)) }
	_, _, err := c.editRows(ctx, "catalog_closed", nil, nil, func(r kv.StoredRow) ([]byte, error) {
		var cl model.Closing
		if json.Unmarshal(r.Value, &cl) != nil || !erase(cl) {
			return r.Value, nil
		}
		cl.Wallet = model.Wallet{}
		return compat.Rewrite(r.Value, cl)
	})
	if err != nil {
		return err
	}
	return c.anonymizeFeed(ctx, erase)
}

// anonymizeFeed removes the wallet from the selected closings of the feed.
func (c *Catalog) anonymizeFeed(ctx context.Context, selected func(model.Closing) bool) error {
	edit := func(r kv.StoredRow) ([]byte, error) {
		var closings []model.Closing
		needsEdit := func(cl model.Closing) bool { return !cl.Wallet.IsZero() && selected(cl) }
		if json.Unmarshal(r.Value, &closings) != nil || !slices.ContainsFunc(closings, needsEdit) { // the feed's generation is not JSON
			return r.Value, nil
		}
		var raws []json.RawMessage
		if err := json.Unmarshal(r.Value, &raws); err != nil {
			return nil, err
		}
		for i, cl := range closings {
			if selected(cl) {
				cl.Wallet = model.Wallet{}
				var err error
				if raws[i], err = compat.Rewrite(raws[i], cl); err != nil {
					return nil, err
				}
			}
		}
		return json.Marshal(raws)
	}
	for from := []byte(nil); ; {
		if err := alive(ctx, "origin/catalog.anonymizeFeed"); err != nil {
			return err
		}
		c.closingMu.Lock() // or an entry that is trimmed meanwhile would be written back
		_, next, err := c.editPage("catalog_closings", from, nil, edit)
		c.closingMu.Unlock()
		if from = next; err != nil || next == nil {
			return err
		}
	}
}
