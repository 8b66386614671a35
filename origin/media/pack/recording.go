package pack

import (
	"bytes"
	"context"
	"crypto/aes"
	"encoding/binary"
	"io"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

// Recording gives the stored segments of a show their playlists and a folder.
func (p Packer) Recording(ctx context.Context, h *hls.Head) (m *model.Manifest, err error) {
	const op = "origin/media/pack.Recording"
	m = &h.Clone().Manifest
	m.Live = false
	w := p.newWork(Job{})
	for r := range m.Renditions {
		rc := &m.Renditions[r]
		_, rc.AverageBandwidth = bandwidth(rc.Segments)
		if rc.Playlist, err = w.put(ctx, rc.Name+"/"+hls.RecordingFile, []byte(h.Recording(r))); err != nil {
			return nil, fault.Wrap(op, err)
		}
	}
	w.tree = Paths(m)
	return m, fault.Wrap(op, w.finish(ctx, m))
}

// boxHeader is the size of an empty MP4 box.
const boxHeader = 8

// RecordingFile returns the source of a recording as one decrypted MP4 file. A free box takes the place of each
// segment's padding, so the size is known before anything is read.
func RecordingFile(ctx context.Context, m *model.Manifest, keys Keys, blocks Blocks) (size int64, file io.Reader) {
	rc := m.Renditions[0]
	size = rc.Init.Size
	pieces := []io.Reader{&lazy{load: func() ([]byte, error) { return readBlob(ctx, blocks, rc.Init) }}}
	for n, s := range rc.Segments {
		size += s.Size + boxHeader
		pieces = append(pieces, &lazy{load: func() ([]byte, error) {
			plain, err := decrypted(ctx, m, s, n, keys, blocks)
			if err != nil {
				return nil, err
			}
			padding := aes.BlockSize - len(plain)%aes.BlockSize
			plain = append(binary.BigEndian.AppendUint32(plain, uint32(boxHeader+padding)), "free"...)
			return append(plain, make([]byte, padding)...), nil
		}})
	}
	return size, io.MultiReader(pieces...)
}

// lazy loads its bytes when they are first read.
type lazy struct {
	load func() ([]byte, error)
	rest *bytes.Reader
}

func (l *lazy) Read(p []byte) (int, error) {
	if l.rest == nil {
		b, err := l.load()
		if err != nil {
			return 0, err
		}
		l.rest = bytes.NewReader(b)
	}
	return l.rest.Read(p)
}

// decrypted reads segment n.
func decrypted(ctx context.Context, m *model.Manifest, s model.Segment, n int, keys Keys, from Blocks) ([]byte, error) {
	sealed, err := readBlob(ctx, from, s.Blob)
	if err != nil {
		return nil, err
	}
	key, err := keys.Key(ctx, m.Video, s.Window)
	if err != nil {
		return nil, err
	}
	return hls.Decrypt(sealed, key, n)
}

func readBlob(ctx context.Context, blocks Blocks, b model.Blob) (all []byte, err error) {
	for _, leaf := range b.Blocks() {
		data, err := blocks.Block(ctx, leaf.CID)
		if err != nil {
			return nil, err
		}
		all = append(all, data...)
	}
	return all, nil
}
