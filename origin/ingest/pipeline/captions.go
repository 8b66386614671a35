package pipeline

import (
	"context"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/caption"
	"github.com/streamgate/streamgate/origin/media/pack"
)

// PackText packages the captions that the creator wants for a packaged video. The film is not touched.
func (p *Pipeline) PackText(ctx context.Context, v model.Video) (*model.Manifest, error) {
	tracks := make([]pack.TextTrack, 0, len(v.Captions))
	for _, c := range v.Captions {
		t := pack.TextTrack{Caption: c}
		if have := v.Manifest.CaptionsIn(v.Manifest.CaptionsFolder(c.ID)); have == nil || have.Revision != c.Revision {
			text, err := p.Catalog.Text(ctx, v.ID, c.Revision)
			if err != nil && fault.KindOf(err) == fault.NotFound {
				// The video was imported with them, and its file replaced since.
				p.Log.Warn("captions have no text", zap.String("video", string(v.ID)), zap.String("captions", c.ID))
				continue
			}
			if err != nil {
				return nil, err
			}
			if t.Cues, err = caption.ParseFile(text, ""); err != nil {
				return nil, err
			}
		}
		tracks = append(tracks, t)
	}
	return pack.Packer{Blobs: content{p.Store, v.ID}, Keys: p.Keys}.SetTextTracks(ctx, v.Manifest, tracks)
}
