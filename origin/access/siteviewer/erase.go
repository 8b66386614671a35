package siteviewer

import (
	"bytes"
	"context"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// EraseWallet ends all links of a wallet, and their sessions. It returns how many links there were.
func (v *Viewers) EraseWallet(ctx context.Context, w model.Wallet) (ended int, err error) {
	const op = "origin/access/siteviewer.EraseWallet"
	for _, who := range v.recent.Keys() {
		if who.wallet == w {
			v.recent.Remove(who)
		}
	}
	for from := w[:]; ; {
		var ids []model.LoginID
		err := v.wallet.Scan(w[:], from, func(key, _ []byte) (bool, error) {
			ids, from = append(ids, model.LoginID(key[len(w):])), append(bytes.Clone(key), 0)
			return len(ids) < maxOfWallet, nil
		})
		if err != nil || len(ids) == 0 {
			return ended, fault.Wrap(op, err)
		}
		for _, id := range ids {
			switch err := v.EndOf(ctx, w, id); {
			case err == nil:
				ended++
			case fault.KindOf(err) != fault.NotFound: // it may have expired meanwhile
				return ended, fault.Wrap(op, err)
			}
		}
	}
}
