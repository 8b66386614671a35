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
				// An earlier release replaced the file of a video that was imported with them.
				p.Log.Warn("captions have no text", zap.String("video", string(v.ID)), zap.String("captions", c.ID))
				continue
			}
			if err != nil {
				return nil, err
			}
			if t.Cues, err = caption.ParseStored(text); err != nil {
				return nil, err
			}
		}
		tracks = append(tracks, t)
	}
	return pack.Packer{Blobs: content{p.Store, v.ID}, Keys: p.Keys}.SetTextTracks(ctx, v.Manifest, tracks)
}

// StoreTexts stores the text of each track that exists only in v's packaged file, so that it can outlive that file. Such
// tracks came with the file, or in an archive. It returns their revisions by id, without those that cannot be kept.
func (p *Pipeline) StoreTexts(ctx context.Context, v model.Video) (map[string]string, error) {
	revisions := map[string]string{}
	for _, c := range v.TextTracks() {
		if err := p.skipLost(v, c, p.storeText(ctx, v, c, revisions)); err != nil {
			return nil, fault.Wrap("origin/ingest/pipeline.StoreTexts", err)
		}
	}
	return revisions, nil
}

// skipLost logs the error of a track that no retry can save, and returns any other.
func (p *Pipeline) skipLost(v model.Video, c model.Caption, err error) error {
	if k := fault.KindOf(err); k == fault.NotFound || k == fault.TooLarge || k == fault.Corrupt || k == fault.Invalid {
		p.Log.Warn("captions cannot be kept", zap.String("video", string(v.ID)), zap.String("captions", c.ID), zap.Error(err))
		return nil
	}
	return err
}

func (p *Pipeline) storeText(ctx context.Context, v model.Video, c model.Caption, revisions map[string]string) error {
	cues, isStored, err := p.cuesOf(ctx, v, c)
	if err == nil && !isStored {
		revisions[c.ID], err = p.Catalog.PutText(ctx, v.ID, model.KindOfText(c.Revision), caption.File(cues))
	}
	return err
}

// cuesOf reads a track from its stored text, or else from the packaged file.
func (p *Pipeline) cuesOf(ctx context.Context, v model.Video, c model.Caption) (cues []caption.Cue, isStored bool, err error) {
	if c.Revision != "" {
		text, err := p.Catalog.Text(ctx, v.ID, c.Revision)
		if err == nil {
			cues, err = caption.ParseStored(text)
		}
		if fault.KindOf(err) != fault.NotFound {
			return cues, true, err
		}
	}
	cues, err = pack.CuesOf(ctx, v.Manifest, v.Manifest.CaptionsFolder(c.ID), p.Keys, p.Store)
	return cues, false, err
}

// StoreTrimmedTexts is StoreMovedTexts for the video itself. It first deletes the texts that an earlier trim has left.
func (p *Pipeline) StoreTrimmedTexts(ctx context.Context, v model.Video, e model.Excerpt) (map[string]string, error) {
	var used []string
	for _, c := range v.TextTracks() {
		used = append(used, c.Revision)
	}
	if err := p.Catalog.KeepTexts(ctx, v.ID, used...); err != nil {
		return nil, err
	}
	return p.StoreMovedTexts(ctx, v, e, v.ID)
}

// StoreMovedTexts stores for a video what each track of v has in an excerpt, with the excerpt's times. It returns the
// revisions by id, without the tracks that have nothing there.
func (p *Pipeline) StoreMovedTexts(ctx context.Context, v model.Video, e model.Excerpt, to model.VideoID) (map[string]string, error) {
	revisions := map[string]string{}
	from, until := e.Range()
	for _, c := range v.TextTracks() {
		cues, _, err := p.cuesOf(ctx, v, c)
		cues = caption.Between(cues, from, until)
		if err == nil && len(cues) > 0 {
			revisions[c.ID], err = p.Catalog.PutText(ctx, to, model.KindOfText(c.Revision), caption.File(cues))
		}
		if err := p.skipLost(v, c, err); err != nil {
			return nil, fault.Wrap("origin/ingest/pipeline.StoreMovedTexts", err)
		}
	}
	return revisions, nil
}
