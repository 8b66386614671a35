package pack

import (
	"context"
	"fmt"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
)

// SetAV1 returns the manifest of a packaged video with these tracks as its AV1 ladder, or without a ladder if there are
// none. Nothing else of the video is touched, so its sessions go on.
func (p Packer) SetAV1(ctx context.Context, m *model.Manifest, plan model.Plan, tracks []encode.Track) (*model.Manifest, error) {
	const op = "origin/media/pack.SetAV1"
	w := p.newWork(Job{Video: m.Video, FirstWindow: m.FirstWindow, Plan: plan})
	next := *m
	if next.AV1 = nil; len(tracks) > 0 {
		next.AV1 = &model.AV1Ladder{}
	}
	for i, t := range tracks {
		t.Name = m.Named(t.Name)
		rc, err := w.rendition(ctx, i, t)
		if err == nil {
			err = w.playlist(ctx, &rc)
		}
		if err != nil {
			return nil, fault.Wrap(op, fmt.Errorf("rendition %s: %w", t.Name, err))
		}
		next.AV1.Renditions = append(next.AV1.Renditions, rc)
	}
	return &next, fault.Wrap(op, w.refresh(ctx, &next))
}

// refresh writes what both the captions and the AV1 ladder of a changed manifest determine.
func (w *work) refresh(ctx context.Context, m *model.Manifest) (err error) {
	if m.AV1 != nil {
		m.AV1 = &model.AV1Ladder{Renditions: m.AV1.Renditions} // the old manifest keeps its own
		if m.AV1.Master, err = w.put(ctx, model.AV1Master, []byte(av1Master(m))); err != nil {
			return err
		}
	}
	m.Root, err = w.Blobs.PutTree(ctx, Paths(m))
	return err
}

// av1Master writes the Multivariant Playlist of the AV1 ladder.
func av1Master(m *model.Manifest) string {
	av1 := *m
	if av1.Renditions = m.AV1WithSound(); len(m.Captions) > 0 {
		return captioned(&av1)
	}
	return master(&av1)
}
