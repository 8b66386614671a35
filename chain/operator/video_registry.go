package operator

import (
	"context"

	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// RegisterVideo records a video's content root and gate hash in a registry.
func (o *Operator) RegisterVideo(ctx context.Context, registry model.Address, video model.VideoID, root string, gate model.Hash) error {
	data, err := bindings.NewVideoRegistry().TryPackRegister(string(video), root, gate)
	if err != nil {
		return fault.As("chain/operator.RegisterVideo", fault.Invalid, err)
	}
	_, err = o.invoke(ctx, registry, data)
	return err
}
