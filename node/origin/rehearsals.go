package origin

import (
	"context"

	"github.com/streamgate/streamgate/origin/api/edgeapi"
	"github.com/streamgate/streamgate/origin/ingest/live"
	"github.com/streamgate/streamgate/origin/media/crypt"
)

// rehearsalBlobs adds the blocks of shows' rehearsals to those that edges can fetch.
type rehearsalBlobs struct {
	edgeapi.Blobs
	shows *live.Shows
}

// Block implements edgeapi.Blobs.
func (b rehearsalBlobs) Block(ctx context.Context, cid string) ([]byte, error) {
	if data := b.shows.RehearsalBlock(cid); data != nil {
		return data, nil
	}
	return b.Blobs.Block(ctx, cid)
}

// rehearsalKeys adds the content keys of shows' rehearsals to the stored ones. Only a preview leads to their ids.
type rehearsalKeys struct {
	edgeapi.Keys
	shows *live.Shows
}

// Read implements edgeapi.Keys.
func (k rehearsalKeys) Read(ctx context.Context, windows []crypt.Window) ([]crypt.Result, error) {
	found, err := k.Keys.Read(ctx, windows)
	if err != nil {
		return nil, err
	}
	for i, w := range windows {
		if w.Video.IsRehearsal() {
			found[i].Key, found[i].Err = k.shows.RehearsalKey(ctx, w)
		}
	}
	return found, nil
}
