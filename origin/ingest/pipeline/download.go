package pipeline

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/recording"
	"github.com/streamgate/streamgate/origin/media/remux"
)

// Download is a video as a decrypted MP4 file.
type Download struct {
	io.Reader
	Size int64
	// Tag identifies the bytes if the reader is a *remux.File, in which a download can resume.
	Tag string
}

// Download returns the file of a video. It fails with Conflict if the video has none yet.
func (p *Pipeline) Download(ctx context.Context, v model.Video) (Download, error) {
	const op = "origin/ingest/pipeline.Download"
	switch {
	case v.Show.Open():
		return Download{}, fault.New(op, fault.Conflict, "the show has not ended: download its recording afterwards")
	case v.Manifest == nil || v.Replaces != nil:
		return Download{}, fault.New(op, fault.Conflict, "the video is %s: download it once its file is ready", v.State)
	}
	if err := p.Playable(ctx, v.ID); err != nil {
		return Download{}, err
	}
	if v.Manifest.IsShow() { // not transcoded, perhaps for good: it is still the creator's only copy
		size, file, err := recording.File(ctx, v.Manifest, p.Keys, p.Store)
		return Download{Reader: file, Size: size}, fault.Wrap(op, err)
	}
	file, err := remux.Source{Keys: p.Keys, Blocks: p.Store}.Open(ctx, v.Manifest, 0, v.Manifest.Duration)
	if err != nil {
		return Download{}, fault.Wrap(op, err)
	}

	tag := fmt.Sprintf("%s-mp4-%d", v.Manifest.Root, remux.Version)
	if chapters := v.ChaptersShown(); len(chapters) > 0 {
		file.SetChapters(chapters)
		sum := sha256.Sum256(fmt.Appendf(nil, "%#v", chapters))
		tag += fmt.Sprintf("-%x", sum[:8])
	}
	return Download{Reader: file, Size: file.Size(), Tag: tag}, nil
}
