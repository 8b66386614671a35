package pack

import (
	"context"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/ladder"
)

// Grow packs the beginning of a video, or more of it if Job.Begun is set, while the rest is transcoded. All tracks must
// end at the same segment. The result has no folder, captions or preview pictures, and edges write its playlists. Pack
// goes on from it, so that no segment is encrypted and stored twice.
func (p Packer) Grow(ctx context.Context, j Job) (*model.Manifest, error) {
	const op = "origin/media/pack.Grow"
	w := p.newWork(j)
	m, err := w.film(ctx)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	m.Whole = ladder.At(j.Plan, j.Plan.Frames)
	for i := range m.Renditions {
		// The first seconds may be a still title, so their bit rate says nothing about the rest. The limits are the same
		// for the whole video, and so is the master playlist.
		rc := &m.Renditions[i]
		rc.Bandwidth = rc.MaxBitrate + rc.Bitrate
		rc.AverageBandwidth = rc.Bandwidth
	}
	if m.Master, err = w.put(ctx, "master.m3u8", []byte(master(m))); err != nil {
		return nil, fault.Wrap(op, err)
	}
	return m, fault.Wrap(op, w.poster(ctx, m))
}

// begun returns the segments of a track that are packed already.
func (w *work) begun(i int) []model.Segment {
	if w.Begun == nil {
		return nil
	}
	return w.Begun.Renditions[i].Segments
}

// poster stores the poster, unless it is stored already.
func (w *work) poster(ctx context.Context, m *model.Manifest) error {
	const name = "poster.jpg"
	switch {
	case w.Begun != nil && w.Begun.Poster != nil:
		m.Poster = w.Begun.Poster
		w.tree[name] = *m.Poster
	case len(w.Poster) > 0:
		b, err := w.put(ctx, name, w.Poster)
		if err != nil {
			return err
		}
		m.Poster = &b
	}
	return nil
}
