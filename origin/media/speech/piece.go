package speech

import (
	"bytes"
	"context"
	"encoding/binary"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/cmaf"
	"github.com/streamgate/streamgate/origin/media/pack"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

const (
	// Models work on 16 kHz, and every server reads it as mono WAV.
	sampleRate  = 16_000
	sampleBytes = 2
	sampleTime  = time.Second / sampleRate

	// maxSearch is how far from the end of a piece a quiet point may be.
	maxSearch = 30 * time.Second
	// lead primes the decoder, and lets the last piece be a little longer than the others rather than a sliver.
	lead       = 2 * time.Second
	decodeTime = 5 * time.Minute
)

// Runner runs ffmpeg isolated from the system; *sandbox.Box implements it.
type Runner interface {
	Run(ctx context.Context, j sandbox.Job) error
}

// Source is where the sound of videos is stored. All fields are required.
type Source struct {
	Keys   pack.Keys
	Blocks pack.Blocks
	Box    Runner
}

// Piece is a part of a video's sound.
type Piece struct {
	From    time.Duration // in the video
	Samples []byte        // signed, 16 bits, little-endian
	IsLast  bool
}

// Length is exact, so the next piece begins with the next sample.
func (p Piece) Length() time.Duration { return time.Duration(len(p.Samples)/sampleBytes) * sampleTime }

func bytesIn(d time.Duration) int { return int(d/sampleTime) * sampleBytes }

// SoundOf returns the track that players start with, or nil.
func SoundOf(m *model.Manifest) *model.RenditionContent {
	i := slices.IndexFunc(m.Renditions, func(r model.RenditionContent) bool { return r.Kind == model.AudioRendition })
	if i < 0 {
		return nil
	}
	return &m.Renditions[i]
}

// ReadPiece returns about length of the sound, which the video must have, from a time on. It ends at a quiet point.
func (s Source) ReadPiece(ctx context.Context, m *model.Manifest, from, length time.Duration) (Piece, error) {
	const op = "origin/media/speech.ReadPiece"
	file, begins, isLast, err := s.readSegments(ctx, m, from-lead, from+length+lead)
	if err != nil || file == nil {
		return Piece{From: from, IsLast: true}, fault.Wrap(op, err)
	}

	// The limit is generous, because the segments reach beyond both ends.
	limit := bytesIn(length + 3*time.Minute)
	decoded := &sandbox.Buffer{Limit: limit, Bytes: make([]byte, 0, bytesIn(length+20*time.Second))}
	args := "-v error -ignore_editlist 1 -f mp4 -i pipe:0 -ac 1 -ar " + strconv.Itoa(sampleRate) + " -f s16le pipe:1"
	job := sandbox.Job{Tool: sandbox.FFmpeg, Args: strings.Fields(args), Stdin: bytes.NewReader(file), Stdout: decoded,
		Limits: sandbox.Limits{Wall: decodeTime}}
	if err := s.Box.Run(ctx, job); err != nil {
		return Piece{}, fault.Wrap(op, err)
	}

	p := Piece{From: from, Samples: decoded.Bytes, IsLast: isLast}
	if begins > from { // the sound starts late
		p.Samples = append(make([]byte, bytesIn(begins-from)), p.Samples...)
	} else {
		p.Samples = p.Samples[min(bytesIn(from-begins), len(p.Samples)):]
	}

	if !isLast {
		p.Samples = p.Samples[:min(bytesIn(length), len(p.Samples))]
		p.Samples = p.Samples[:bytesIn(p.quietPoint(min(maxSearch, length/3)))]
		if len(p.Samples) == 0 {
			return p, fault.New(op, fault.Corrupt, "the sound at %v cannot be decoded", from.Round(time.Second))
		}
	}
	return p, nil
}

// readSegments returns an MP4 file of the segments between two times, and when its first sample is heard. The file is nil
// if the sound has ended by then.
func (s Source) readSegments(ctx context.Context, m *model.Manifest, from, to time.Duration,
) (file []byte, begins time.Duration, isLast bool, err error) {
	sound := SoundOf(m)
	header, err := pack.ReadBlob(ctx, s.Blocks, sound.Init)
	if err != nil {
		return nil, 0, false, err
	}
	init, err := cmaf.ParseInit(header)
	if err != nil {
		return nil, 0, false, err
	}

	var end time.Duration
	for n, segment := range sound.Segments {
		if end >= to {
			return file, begins, false, nil
		}
		end += segment.Duration
		if end <= from {
			continue
		}

		plain, err := pack.Decrypted(ctx, m, segment, n, s.Keys, s.Blocks)
		if err != nil {
			return nil, 0, false, err
		}
		if file == nil {
			first, err := init.ParseSegment(plain)
			if err != nil {
				return nil, 0, false, err
			}
			file = header
			begins = time.Duration(int64(first.Start)-int64(init.Skip)) * time.Second / time.Duration(init.Timescale)
		}
		file = append(file, plain...)
	}
	return file, begins, true, nil
}

// wavHeader returns what precedes the samples in a WAV file.
func (p Piece) wavHeader() []byte {
	const pcm, channels, formatBytes, restOfHeader = 1, 1, 16, 36
	le, size := binary.LittleEndian, uint32(len(p.Samples))

	b := le.AppendUint32([]byte("RIFF"), restOfHeader+size)
	b = le.AppendUint32(append(b, "WAVEfmt "...), formatBytes)
	b = le.AppendUint16(le.AppendUint16(b, pcm), channels)
	b = le.AppendUint32(le.AppendUint32(b, sampleRate), sampleRate*sampleBytes)
	b = le.AppendUint16(le.AppendUint16(b, sampleBytes), 8*sampleBytes)
	return le.AppendUint32(append(b, "data"...), size)
}
