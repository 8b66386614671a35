package recording

import (
	"time"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/origin/ingest/filler"
	"github.com/streamgate/streamgate/origin/ingest/segmenter"
	"github.com/streamgate/streamgate/origin/media/pack"
)

// take is a stretch of a show with one init segment.
type take struct {
	format        encoder.Format
	sound         *soundTrack // nil for none
	start, length time.Duration
	filled        bool // its picture is black or a still
}

func (f *file) readTakes() error {
	known := map[string]take{} // by init segment
	var at time.Duration
	for n, s := range f.segments() {
		if s.Take != nil || n == 0 {
			init := f.manifest.Renditions[0].InitOf(n)
			t, isKnown := known[init.CID]
			if !isKnown {
				data, err := pack.ReadBlob(f.ctx, f.blocks, *init)
				if err == nil {
					t, err = f.readTake(data, n)
				}
				if err != nil {
					return err
				}
				known[init.CID] = t
			}
			t.start = at
			f.takes = append(f.takes, t)
		}
		f.takes[len(f.takes)-1].length += s.Duration
		at += s.Duration
	}
	return nil
}

// readTake describes the take that begins with segment n.
func (f *file) readTake(init []byte, n int) (t take, err error) {
	format, soundScale, err := segmenter.ReadInit(init)
	if err != nil {
		return t, err
	}
	t.format = format
	if format.HasSound() {
		t.sound = f.trackFor(format.Sound, soundScale)
	}
	parts, err := f.parts(n)
	if err != nil || len(parts) == 0 {
		return t, err
	}
	for _, track := range parts[0].Tracks {
		if track.ID == segmenter.PictureID && len(track.Samples) > 0 {
			kind := filler.KindOf(track.Samples[0].Payload)
			t.filled = kind == filler.Black || kind == filler.Still
		}
	}
	return t, nil
}

// typicalTake returns the longest take with the picture size that the show has had for the longest time. A pause
// counts for no size.
func typicalTake(takes []take) (typical *take) {
	sizeOf := func(t take) [2]int { return [2]int{t.format.Picture.DisplayWidth(), t.format.Picture.Height} }
	lengths := map[[2]int]time.Duration{}
	var sent []*take
	for i, t := range takes {
		if t.format.HasPicture() && !t.filled {
			lengths[sizeOf(t)] += t.length
			sent = append(sent, &takes[i])
		}
	}
	for _, t := range sent {
		if typical == nil {
			typical = t
		}
		longer := lengths[sizeOf(*t)] - lengths[sizeOf(*typical)]
		if longer > 0 || (longer == 0 && t.length >= typical.length) {
			typical = t
		}
	}
	return typical
}
