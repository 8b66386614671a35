package probe

import (
	"bytes"
	"errors"
	"io"
	"os"
	"strconv"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// indexed reports whether ffmpeg can seek in a file exactly and without reading everything before. Transport streams
// and tapes have no index, and their timestamps may jump. Browser recordings and interrupted ones often lack the index
// that their container could have.
func indexed(path, demuxer string) (bool, error) {
	f, err := os.Open(path)
	if err != nil {
		return false, fault.As(op, fault.NotFound, err)
	}
	defer f.Close()
	switch demuxer {
	case "mov":
		return !fragmented(f), nil
	case "matroska":
		head := make([]byte, 4096)
		n, err := io.ReadFull(f, head)
		if err != nil && !errors.Is(err, io.ErrUnexpectedEOF) {
			return false, fault.As(op, fault.Unavailable, err)
		}
		return bytes.Contains(head[:n], []byte(cuesSeek)), nil
	}
	return false, nil
}

// cuesSeek is the SeekHead entry that points to the Cues, the index of a Matroska file (RFC 9559, 5.1.1).
const cuesSeek = "\x53\xab\x84\x1c\x53\xbb\x6b"

// fragmented reports whether an MP4 is fragmented. The index of such a file lists no samples.
func fragmented(f io.ReaderAt) bool {
	for kind := range topBoxes(f) {
		if kind == "moof" {
			return true
		}
	}
	return false
}

// CopyArgs returns ffmpeg's options, from the input to the codecs, to copy the used tracks of a source into a Matroska
// file with an index: the picture, then the audio in the source's order. Codecs that Matroska cannot hold are replaced
// by lossless ones.
func CopyArgs(src model.Source) []string {
	// genpts: AVI has no presentation timestamps.
	a := append(Flags(), "-probesize", probeBytes, "-analyzeduration", probeTime, "-fflags", "+genpts", "-f", src.Demuxer, "-i", sandbox.SourcePath,
		"-map", "0:V:"+strconv.Itoa(src.Picture))
	for _, s := range src.Audio {
		a = append(a, "-map", "0:a:"+strconv.Itoa(s.Index))
	}
	a = append(a, "-map_metadata", "-1", "-map_chapters", "-1", "-c", "copy", "-copyinkf", "-avoid_negative_ts", "disabled")
	if src.Demuxer == "avi" {
		// AVI stores frames at regular times in decoding order. genpts delays the first frame by the reordering,
		// so all frames are moved back by this delay.
		const wait = `-clip(STARTPTS-STARTDTS\,0\,1000)` // in ticks; either timestamp may be missing
		a = append(a, "-bsf:v", "setts=pts=PTS"+wait+":dts=DTS"+wait)
	}
	if src.VideoCodec == "gif" || src.VideoCodec == "apng" || src.VideoCodec == "rawvideo" {
		a = append(a, "-c:v", "ffv1")
	}
	for i, s := range src.Audio {
		if !copies(s.Codec) {
			a = append(a, "-c:a:"+strconv.Itoa(i), "pcm_s16le")
		}
	}
	return a
}

// copies reports whether Matroska can hold an audio codec unchanged.
func copies(codec string) bool {
	switch codec {
	case "aac", "mp3", "mp2", "ac3", "eac3", "dts", "truehd", "opus", "vorbis", "flac", "wmav1", "wmav2", "wmapro",
		"pcm_s16le", "pcm_s24le", "pcm_s32le", "pcm_f32le", "pcm_u8":
		return true
	}
	return false
}

// How much of a file ffmpeg reads to find its tracks. In a transport stream they may begin late.
const (
	probeBytes = "20M"
	probeTime  = "10M"
)
