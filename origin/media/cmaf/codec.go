package cmaf

import (
	"fmt"

	"github.com/streamgate/streamgate/internal/fault"
)

// entry reads a sample entry: the codec, and the picture size or channel count.
func (p *initParser) entry(kind string, body []byte) error {
	f := &fields{kind: kind, b: body}
	f.take(8) // reserved, data reference
	switch kind {
	case "avc1", "avc3", "av01":
		f.take(16)
		p.out.Width, p.out.Height = int(f.uint(2)), int(f.uint(2))
		f.take(50)
		if kind == "av01" {
			return first(f, p.av1)
		}
		return first(f, p.avc(kind))
	case "mp4a":
		f.take(8)
		p.out.Channels = int(f.uint(2))
		f.take(10)
		return first(f, p.esds)
	}
	return fault.New("cmaf", fault.Unsupported, "sample entry %q", kind)
}

// first visits the boxes after the fields that were read.
func first(f *fields, visit func(kind string, body []byte) error) error {
	if err := f.err(); err != nil {
		return err
	}
	return each(f.b, visit)
}

// avc makes the codec string (RFC 6381, 3.3) from profile, constraints and level in the decoder configuration (ISO/IEC 14496-15,
// 5.3.3).
func (p *initParser) avc(entry string) func(string, []byte) error {
	return func(kind string, body []byte) error {
		if kind != "avcC" {
			return nil
		}
		f := &fields{kind: kind, b: body}
		f.uint(1)
		p.out.Codec = fmt.Sprintf("%s.%06x", entry, f.uint(3))
		return f.err()
	}
}

// av1 makes the codec string from profile, level, tier and bit depth (AV1 Codec ISO Media File Format Binding, 2.3, 5).
func (p *initParser) av1(kind string, body []byte) error {
	if kind != "av1C" {
		return nil
	}
	f := &fields{kind: kind, b: body}
	f.uint(1)
	sequence, flags := f.uint(1), f.uint(1)
	depth := 8 + 2*(flags>>6&1) + 2*(flags>>5&1)
	p.out.Codec = fmt.Sprintf("av01.%d.%02d%c.%02d", sequence>>5, sequence&31, "MH"[flags>>7], depth)
	return f.err()
}

// Descriptor tags (ISO/IEC 14496-1, 7.2.6).
const (
	tagES      = 3
	tagDecoder = 4
	tagSpecial = 5
)

// esds reads the codec of an MPEG-4 audio track.
func (p *initParser) esds(kind string, body []byte) error {
	if kind != "esds" {
		return nil
	}
	f := &fields{kind: kind, b: body}
	f.full()
	f = descriptor(f, tagES)
	f.uint(2)
	flags := f.uint(1)
	if flags&0x80 != 0 {
		f.uint(2)
	}
	if flags&0x40 != 0 {
		f.take(int(f.uint(1)))
	}
	if flags&0x20 != 0 {
		f.uint(2)
	}
	f = descriptor(f, tagDecoder)
	object := f.uint(1)
	f.take(12)
	f = descriptor(f, tagSpecial)
	audio := f.uint(1) >> 3
	if err := f.err(); err != nil {
		return err
	}
	if audio == 31 { // the type follows in 6 more bits; AAC-LC and HE-AAC need none
		return fault.New("cmaf", fault.Unsupported, "extended audio object type")
	}
	p.out.Codec = fmt.Sprintf("mp4a.%02x.%d", object, audio)
	return nil
}

// descriptor enters a descriptor, which has a tag and a length in up to four 7-bit bytes.
func descriptor(f *fields, tag uint64) *fields {
	got := f.uint(1)
	n := 0
	for range 4 {
		c := f.uint(1)
		n = n<<7 | int(c&0x7f)
		if c&0x80 == 0 {
			break
		}
	}
	in := &fields{kind: f.kind, b: f.take(n), short: f.short}
	in.short = in.short || f.short || got != tag
	return in
}
