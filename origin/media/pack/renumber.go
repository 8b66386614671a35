package pack

import (
	"context"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

// Renumber returns the manifest of an earlier file under the number and the key windows of the video's next file. Only
// the playlists are written again. The segments stay as they are, so the caller must copy their keys to the new windows.
func (p Packer) Renumber(ctx context.Context, old *model.Manifest, as model.Replaces) (*model.Manifest, error) {
	const op = "origin/media/pack.Renumber"
	m := renumbered(old, as)
	w := p.newWork(Job{})

	var err error
	write := func(into *model.Blob, playlist string) {
		if err == nil {
			*into, err = w.Blobs.PutBlob(ctx, strings.NewReader(playlist))
		}
	}
	for i, rc := range m.Renditions {
		if m.IsShow() {
			write(&m.Renditions[i].Playlist, hls.Recorded(m).Recording(i))
		} else {
			write(&m.Renditions[i].Playlist, hls.Playlist(rc, m.KeyWindow, false))
		}
	}
	if m.AV1 != nil {
		for i, rc := range m.AV1.Renditions {
			write(&m.AV1.Renditions[i].Playlist, hls.Playlist(rc, m.KeyWindow, false))
		}
	}
	for i, c := range m.Captions {
		write(&m.Captions[i].Playlist, captionPlaylist(c))
	}
	if m.Sprites != nil {
		write(&m.Sprites.Playlist, spritePlaylist(m, m.Sprites))
	}
	write(&m.Master, master(m))
	if m.Captioned != nil {
		m.Captioned = new(model.Blob)
		write(m.Captioned, captioned(m))
	}
	if err != nil {
		return nil, fault.Wrap(op, err)
	}

	return m, fault.Wrap(op, w.refresh(ctx, m))
}

// renumbered returns a copy of a manifest with new folders and key windows, which still has the old playlists.
func renumbered(old *model.Manifest, as model.Replaces) *model.Manifest {
	shift := as.FirstWindow - old.FirstWindow
	m := *old
	m.Cut = as.Cut
	m.FirstWindow += shift
	m.KeyWindows += shift

	shifted := func(segments []model.Segment) []model.Segment {
		segments = slices.Clone(segments)
		for i := range segments {
			segments[i].Window += shift
		}
		return segments
	}
	moved := func(renditions []model.RenditionContent) []model.RenditionContent {
		renditions = slices.Clone(renditions)
		for i, rc := range renditions {
			renditions[i].Segments = shifted(rc.Segments)
			if !old.IsShow() { // edges know the renditions of a show by their names
				renditions[i].Name = m.Named(strings.TrimSuffix(rc.Name, old.Named("")))
			}
		}
		return renditions
	}

	m.Renditions = moved(old.Renditions)
	if old.AV1 != nil {
		m.AV1 = &model.AV1Ladder{Renditions: moved(old.AV1.Renditions)}
	}
	m.Captions = slices.Clone(old.Captions)
	for i, track := range old.TextTracks() {
		m.Captions[i].Folder = m.CaptionsFolder(track.ID)
		m.Captions[i].Segments = shifted(old.Captions[i].Segments)
	}
	if old.Sprites != nil {
		sprites := *old.Sprites
		sprites.Segments = shifted(sprites.Segments)
		m.Sprites = &sprites
	}
	return &m
}
