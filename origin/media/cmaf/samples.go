package cmaf

import "github.com/streamgate/streamgate/internal/fault"

// Sample is a frame of a segment. Times are in units of the track's timescale.
type Sample struct {
	Duration, Size uint32
	Offset         int64 // presentation time minus decode time
	Sync           bool
}

// Samples parses a media segment of one fragment. It returns its samples in decoding order, and their bytes, which are
// a part of b.
func (i Init) Samples(b []byte) (s Segment, samples []Sample, data []byte, err error) {
	const op = "origin/media/cmaf.Samples"
	s, parts, err := i.parseSegment(b, func(one Sample) { samples = append(samples, one) })
	if err == nil && len(parts) != 1 {
		err = corrupt("the segment has %d fragments, want 1", len(parts))
	}
	if err != nil {
		return s, nil, nil, fault.Wrap(op, err)
	}
	return s, samples, parts[0], nil
}

// SampleDescription returns the content of the box stsd of an init segment with one track.
func SampleDescription(init []byte) ([]byte, error) {
	const op = "origin/media/cmaf.SampleDescription"
	content := init
	for _, wanted := range []string{"moov", "trak", "mdia", "minf", "stbl", "stsd"} {
		var found []byte
		err := each(content, func(kind string, body []byte) error {
			if kind == wanted {
				found = body
			}
			return nil
		})
		if err == nil && found == nil {
			err = corrupt("the init segment has no box %q", wanted)
		}
		if err != nil {
			return nil, fault.Wrap(op, err)
		}
		content = found
	}
	return content, nil
}
