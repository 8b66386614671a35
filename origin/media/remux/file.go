package remux

import (
	"cmp"
	"context"
	"encoding/binary"
	"io"
	"slices"
	"sort"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/cmaf"
	"github.com/streamgate/streamgate/origin/media/pack"
)

const op = "origin/media/remux"

// Version increases when the same manifest gives other bytes, so that a download does not resume across the change.
const Version = 1

// catchUpBytes is the size of the catch-up area for each segment. A reader that has skipped segments must still read
// them for the index. It does that while it reads this area, so that a resumed download does not stall at its end.
const catchUpBytes = 128

// Source is where the segments and the keys of videos are stored.
type Source struct {
	Keys   pack.Keys
	Blocks pack.Blocks
}

// File is an MP4 file that is made while it is read. It is not safe for concurrent use.
type File struct {
	Source
	ctx      context.Context
	manifest *model.Manifest
	from, to time.Duration
	tracks   []*track // the picture first
	userData pieces   // of the movie

	header    []byte
	chunks    []chunk
	catchUpAt int64
	indexAt   int64
	size      int64

	indexed int    // how many chunks the tracks know
	index   pieces // nil until they know all
	loaded  *chunk // whose samples are in data
	data    []byte
	at      int64
	err     error
}

// chunk is a segment in the file.
type chunk struct {
	track   *track
	segment int
	begins  time.Duration
	at      int64
}

func (c *chunk) stored() model.Segment { return c.track.Segments[c.segment] }

// Check fails with Unsupported unless a file can be made of a manifest, which may have come in an archive.
func Check(m *model.Manifest) error {
	const maxFrameRate, maxSegment = 240, time.Minute
	if len(m.Renditions) == 0 || m.Renditions[0].Kind != model.VideoRendition {
		return fault.New(op, fault.Unsupported, "the video has no picture")
	}
	if rate := m.Renditions[0].FrameRate; rate <= 0 || rate > maxFrameRate {
		return fault.New(op, fault.Unsupported, "the video has %v frames a second", rate)
	}
	isOdd := func(s model.Segment) bool { return s.Duration <= 0 || s.Duration > maxSegment }
	for _, r := range m.Renditions {
		if len(r.Segments) == 0 || slices.ContainsFunc(r.Segments, isOdd) {
			return fault.New(op, fault.Unsupported, "rendition %s has no segments of a usual length", r.Name)
		}
	}
	return nil
}

// Open returns the file for the part of a transcoded video between two times, which are rounded to frames. Reads fail
// once ctx has ended.
func (s Source) Open(ctx context.Context, m *model.Manifest, from, to time.Duration) (*File, error) {
	if err := Check(m); err != nil {
		return nil, err
	}
	f := &File{Source: s, ctx: ctx, manifest: m, from: from, to: to}
	for i := range m.Renditions {
		r := &m.Renditions[i]
		if i > 0 && r.Kind != model.AudioRendition {
			continue
		}
		init, err := pack.ReadBlob(ctx, s.Blocks, r.Init)
		if err != nil {
			return nil, fault.Wrap(op, err)
		}
		t, err := newTrack(r, init)
		if err != nil {
			return nil, fault.Wrap(op, err)
		}
		f.tracks = append(f.tracks, t)
		f.addChunks(t)
		if t.expectedSegments == 0 {
			return nil, fault.New(op, fault.Unsupported, "rendition %s ends before %v", r.Name, from)
		}
	}
	slices.SortStableFunc(f.chunks, func(a, b chunk) int { return cmp.Compare(a.begins, b.begins) })
	f.layOut()
	return f, nil
}

// addChunks adds the segments of a track that the file needs. One more on either side leaves room for rounding, and
// primes the audio decoder.
func (f *File) addChunks(t *track) {
	var begins time.Duration
	margin := t.Segments[0].Duration
	for n, s := range t.Segments {
		if begins+s.Duration > f.from-margin && begins < f.to+margin {
			f.chunks = append(f.chunks, chunk{track: t, segment: n, begins: begins})
			t.expect(s)
		}
		begins += s.Duration
	}
}

func (f *File) layOut() {
	const largeSize = "\x00\x00\x00\x01" // the size follows the box's name, in 64 bits
	ftyp := slices.Concat(box("ftyp", fields("isom", uint32(0x200), "isomiso2avc1mp41"))...)
	f.header = append(ftyp, largeSize+"mdat"...)
	at := int64(len(f.header)) + 8
	for i := range f.chunks {
		f.chunks[i].at = at
		at += f.chunks[i].stored().Size
	}
	f.catchUpAt = at
	f.indexAt = at + int64(len(f.chunks))*catchUpBytes
	f.header = binary.BigEndian.AppendUint64(f.header, uint64(f.indexAt)-uint64(len(ftyp)))
	f.size = f.indexAt
	for _, t := range f.tracks {
		f.size += t.indexBytes()
	}
}

// Size returns the length of the file in bytes.
func (f *File) Size() int64 { return f.size }

// Err returns the error of the read that failed, if any.
func (f *File) Err() error { return f.err }

// Seek implements io.Seeker.
func (f *File) Seek(offset int64, whence int) (int64, error) {
	switch whence {
	case io.SeekCurrent:
		offset += f.at
	case io.SeekEnd:
		offset += f.size
	}
	if offset < 0 {
		return 0, fault.New(op, fault.Invalid, "seek to %d", offset)
	}
	f.at = offset
	return offset, nil
}

// Read implements io.Reader.
func (f *File) Read(p []byte) (int, error) {
	if f.at >= f.size {
		return 0, io.EOF
	}
	data, end, err := f.next()
	if err != nil {
		f.err = fault.Wrap(op, err)
		return 0, f.err
	}
	p = p[:min(int64(len(p)), end-f.at)]
	clear(p[copy(p, data):])
	f.at += int64(len(p))
	return len(p), nil
}

// next returns the bytes at the reader's position. Zeros follow them up to the position end.
func (f *File) next() (data []byte, end int64, err error) {
	switch {
	case f.at < int64(len(f.header)):
		return f.header[f.at:], int64(len(f.header)), nil
	case f.at < f.catchUpAt:
		n := sort.Search(len(f.chunks), func(i int) bool { return f.chunks[i].at > f.at }) - 1
		if err := f.load(n); err != nil {
			return nil, 0, err
		}
		c := f.chunks[n]
		return f.data[min(f.at-c.at, int64(len(f.data))):], c.at + c.stored().Size, nil
	case f.at < f.indexAt:
		passed := (f.at-f.catchUpAt)/catchUpBytes + 1
		return nil, f.catchUpAt + passed*catchUpBytes, f.indexUpTo(int(passed))
	}
	if err := f.finishIndex(); err != nil {
		return nil, 0, err
	}
	data = f.index.from(f.at - f.indexAt)
	if data == nil {
		return nil, f.size, nil
	}
	return data, f.at + int64(len(data)), nil
}

// load decrypts chunk n, and adds it to the index if it is the next one there.
func (f *File) load(n int) error {
	c := &f.chunks[n]
	if f.loaded == c && n != f.indexed {
		return nil
	}
	if err := f.ctx.Err(); err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	plain, err := pack.Decrypted(f.ctx, f.manifest, c.stored(), c.segment, f.Keys, f.Blocks)
	if err != nil {
		return err
	}
	var segment cmaf.Segment
	var samples []cmaf.Sample
	f.loaded = nil
	if segment, samples, f.data, err = c.track.init.Samples(plain); err != nil {
		return err
	}
	f.loaded = c
	if n == f.indexed {
		c.track.add(c.at, segment, samples)
		f.indexed++
	}
	return nil
}

func (f *File) indexUpTo(chunks int) error {
	for f.indexed < chunks {
		if err := f.load(f.indexed); err != nil {
			return err
		}
	}
	return nil
}

func (f *File) finishIndex() error {
	if f.index != nil {
		return nil
	}
	if err := f.indexUpTo(len(f.chunks)); err != nil {
		return err
	}
	moov := movie(f.tracks, f.from, f.to, f.userData)
	spare := f.size - f.indexAt - moov.size()
	if spare < boxHeader {
		return fault.New(op, fault.Corrupt, "video %s has more frames than its manifest says", f.manifest.Video)
	}
	f.index = append(moov, fields(uint32(spare), "free")...)
	return nil
}
