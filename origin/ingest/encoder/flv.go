package encoder

import (
	"encoding/binary"
	"io"
	"slices"
	"time"
)

// flvHeader begins a file that has only a picture track.
const flvHeader = "FLV\x01\x01\x00\x00\x00\x09\x00\x00\x00\x00"

// ReadFLV calls fn with the frames of an FLV file, which has the same tags as RTMP.
func ReadFLV(r io.Reader, fn func(Frame) error) error {
	if _, err := io.CopyN(io.Discard, r, int64(len(flvHeader))); err != nil {
		return err
	}
	var t tags
	for {
		var head [11]byte
		if _, err := io.ReadFull(r, head[:]); err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
		size := binary.BigEndian.Uint32(head[:]) & 0xffffff
		ms := binary.BigEndian.Uint32(head[4:])>>8 | uint32(head[7])<<24
		body := make([]byte, size+4) // the tag's length follows
		if _, err := io.ReadFull(r, body); err != nil {
			return err
		}
		f, err := t.frame(head[0], time.Duration(ms)*time.Millisecond, body[:size])
		if err == nil && len(f.Data) > 0 {
			err = fn(f)
		}
		if err != nil {
			return err
		}
	}
}

// FLVStart returns the beginning of an FLV file whose first picture is f.
func (f Frame) FLVStart() []byte {
	p := f.Format.Picture
	sized := func(s string) []byte { return append(binary.BigEndian.AppendUint16(nil, uint16(len(s))), s...) }
	f.Data = slices.Concat([]byte("\x01"+p.SPS[1:4]+"\xff\xe1"), sized(p.SPS), []byte{1}, sized(p.PPS))
	return f.appendTag([]byte(flvHeader), hasConfig)
}

// FLV returns a picture as an FLV tag.
func (f Frame) FLV() []byte { return f.appendTag(make([]byte, 0, len(f.Data)+20), hasFrame) }

func (f Frame) appendTag(b []byte, content uint32) []byte {
	size, ms, kind := uint32(5+len(f.Data)), uint32(f.At.Milliseconds()), byte(2)
	if f.Key {
		kind = 1
	}
	b = binary.BigEndian.AppendUint32(b, pictureTag<<24|size)
	b = binary.BigEndian.AppendUint32(b, ms<<8|ms>>24)
	b = append(b, 0, 0, 0, kind<<4|codecH264)
	b = binary.BigEndian.AppendUint32(b, content<<24|uint32(f.Delay.Milliseconds())&0xffffff)
	return binary.BigEndian.AppendUint32(append(b, f.Data...), 11+size)
}
