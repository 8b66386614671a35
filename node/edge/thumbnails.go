package edge

import (
	"context"
	"encoding/json"

	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/model"
)

// pictureLoader implements edge/content/metadata.Loader for the cache that has only gates and pictures.
type pictureLoader struct{ origins *upstream.Client }

// Facts gets the gate and the pictures of a video.
func (l pictureLoader) Facts(ctx context.Context, id model.VideoID, _ bool) (*model.PublicVideo, error) {
	return l.origins.Pictures(ctx, id)
}

// decideForViewer is an edge/access/thumbnail.Decide. As for a session, a contract account must still accept the
// signature of its login.
func (r *role) decideForViewer(ctx context.Context, gate json.RawMessage, v model.Viewer) (model.Verdict, error) {
	if v.Voucher.IsZero() {
		return r.Watchers.Decide(ctx, gate, v.Wallet, nil)
	}

	voucher, err := r.vouchers.Voucher(ctx, v.Voucher)
	if err != nil {
		return model.Verdict{}, err
	}
	if voucher.ID() != v.Voucher || voucher.Wallet != v.Wallet {
		return model.Verdict{}, nil
	}
	return r.Watchers.DecideVouched(ctx, gate, voucher, nil)
}
