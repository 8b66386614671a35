package probe

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strconv"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

const (
	// maxHidden is the limit of tracks that are masked in a file.
	maxHidden = 8
	// maxIndex is the largest index of an MP4 that is read. Six hours of film and sound take up 30 MB.
	maxIndex = 256 << 20
	// noMedia is a handler type that no reader knows (ISO/IEC 14496-12, 8.4.3), so it skips the track.
	noMedia = "null"
)

var notOpened = regexp.MustCompile(`Could not open codec for input stream (\d{1,4})`)

// report lists the tracks of a file. ffprobe fails on the whole file if the decoder of one track does not start, as for
// xHE-AAC. For MP4, MOV and Matroska, report then masks such tracks: ffprobe reads a sketch of the file, the header and
// index alone, in which they have an unknown codec.
func (p *Prober) report(ctx context.Context, path string) (report, error) {
	const op = "origin/media/probe.report"
	rep, err := p.list(ctx, path)
	if trackNotOpened(err) < 0 {
		return rep, err
	}
	draw := sketch
	if isMatroska(path) {
		draw = sketchMatroska
	} else if !isMP4(path) {
		return rep, err
	}
	dir, dirErr := os.MkdirTemp("", "streamgate-sketch-")
	if dirErr != nil {
		return rep, fault.As(op, fault.Unavailable, dirErr)
	}
	defer os.RemoveAll(dir)
	hidden := map[int]*stream{}
	for n := trackNotOpened(err); n >= 0 && hidden[n] == nil && len(hidden) < maxHidden; n = trackNotOpened(err) {
		hidden[n] = &stream{}
		to := filepath.Join(dir, strconv.Itoa(len(hidden)))
		if sketchErr := draw(path, to, hidden); sketchErr != nil {
			return rep, err // the index is not as expected: keep ffprobe's error
		}
		rep, err = p.list(ctx, to)
	}
	if err != nil {
		return rep, err
	}
	for i := range rep.Streams {
		if was := hidden[rep.Streams[i].Index]; was != nil {
			rep.Streams[i].Type, rep.Streams[i].Codec, rep.Streams[i].Tag = was.Type, "", was.Tag
		}
	}
	rep.hidden = len(hidden) > 0
	rep.number()
	return rep, nil
}

// trackNotOpened returns the track whose decoder made ffprobe fail, -1 if it failed for another reason.
func trackNotOpened(err error) int {
	var f *sandbox.Failure
	if !errors.As(err, &f) || f.Limit != "" {
		return -1
	}
	m := notOpened.FindStringSubmatch(f.Stderr)
	if m == nil {
		return -1
	}
	n, _ := strconv.Atoi(m[1])
	return n
}

// sketch writes the header and the index of an MP4 or MOV; the rest is a hole in the file. In the index the hidden
// tracks are masked. Their real type and codec go into hidden.
func sketch(from, to string, hidden map[int]*stream) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer in.Close()
	info, err := in.Stat()
	if err != nil {
		return err
	}
	at, size, err := findIndex(in)
	if err != nil {
		return err
	}
	index := make([]byte, size)
	if _, err := in.ReadAt(index, at); err != nil {
		return err
	}
	if err := maskTracks(index, hidden); err != nil {
		return err
	}
	out, err := os.Create(to)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, io.NewSectionReader(in, 0, min(headBytes, info.Size())))
	_, writeErr := out.WriteAt(index, at)
	return errors.Join(err, writeErr, out.Truncate(info.Size()), out.Close())
}

var errIndex = errors.New("the index cannot be read")

// findIndex returns the place of the moov box.
func findIndex(f io.ReaderAt) (at, size int64, err error) {
	for kind, b := range topBoxes(f) {
		if kind == "moov" && b.size >= 8 && b.size <= maxIndex {
			return b.at, b.size, nil
		}
	}
	return 0, 0, errIndex
}

// maskTracks masks tracks of a moov box: it overwrites the handler type and the codec, by which readers identify a track. It
// stores the real ones in hidden.
func maskTracks(moov []byte, hidden map[int]*stream) error {
	n, done := 0, 0
	inside(moov, 8, "trak", func(trak []byte) {
		if was := hidden[n]; was != nil {
			within(trak, func(hdlr []byte) {
				if len(hdlr) >= 20 {
					was.Type = cmp.Or(map[string]string{"soun": "audio", "vide": "video"}[string(hdlr[16:20])], "subtitle")
					copy(hdlr[16:], noMedia)
					done++
				}
			}, "mdia", "hdlr")
			within(trak, func(stsd []byte) {
				inside(stsd, 16, "", func(entry []byte) {
					was.Tag = string(entry[4:8])
					copy(entry[4:], noMedia)
				})
			}, "mdia", "minf", "stbl", "stsd")
		}
		n++
	})
	if done != len(hidden) {
		return fmt.Errorf("%w: %d of %d tracks found", errIndex, done, len(hidden))
	}
	return nil
}
