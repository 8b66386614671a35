package brand

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"image"
	"image/jpeg"
	"image/png"
	"slices"
	"strings"
	"testing"
)

const (
	private = "GPS 53.55 N"
	// turnedExif has a description, and the orientation 6, in the byte order of Intel.
	turnedExif = "II\x2a\x00\x08\x00\x00\x00\x02\x00" + "\x0e\x01\x02\x00\x0b\x00\x00\x00\x26\x00\x00\x00" +
		"\x12\x01\x03\x00\x01\x00\x00\x00\x06\x00\x00\x00" + "\x00\x00\x00\x00" + private
	turned = "\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06"
)

// logosWithMetadata returns a file of each format that has private in every place for metadata.
func logosWithMetadata() map[string][]byte {
	picture := image.NewGray(image.Rect(0, 0, 64, 32))
	for i := range picture.Pix {
		picture.Pix[i] = uint8(i * i)
	}
	var asJPEG, asPNG bytes.Buffer
	_, _ = jpeg.Encode(&asJPEG, picture, nil), png.Encode(&asPNG, picture) // a buffer takes everything

	segment := func(marker byte, content string) []byte {
		return append([]byte{0xff, marker, 0, byte(2 + len(content))}, content...)
	}
	chunk := func(typed string) []byte {
		framed := append(binary.BigEndian.AppendUint32(nil, uint32(len(typed)-4)), typed...)
		return binary.BigEndian.AppendUint32(framed, crc32.ChecksumIEEE([]byte(typed)))
	}
	riff := func(name, content string) string {
		return name + string(binary.LittleEndian.AppendUint32(nil, uint32(len(content)))) + content + "\x00"[:len(content)%2]
	}

	const afterPNGHeader = 33
	return map[string][]byte{
		"jpeg": slices.Concat(asJPEG.Next(2), segment(0xe1, exifHeader+turnedExif), segment(0xe1, "http://ns.adobe.com/xap/"+private),
			segment(0xfe, private), asJPEG.Bytes(), []byte(private)),
		"png": slices.Concat(asPNG.Next(afterPNGHeader), chunk("eXIf"+turnedExif), chunk("tEXtA\x00"+private), asPNG.Bytes()),
		"webp": []byte(riff("RIFF", "WEBP"+riff("VP8X", "\x0c"+strings.Repeat("\x00", 9))+riff("VP8L", "pixels")+
			riff("EXIF", turnedExif)+riff("XMP ", private))),
		"svg": fmt.Appendf(nil, `<!-- %s --><svg xmlns=%q><metadata id="a">%[1]s</metadata><path d="M0 0h9v9z"/></svg>`, private, svgNamespace),
	}
}

func TestALogoIsPublishedWithItsOrientationAndNoOtherMetadata(t *testing.T) {
	for format, file := range logosWithMetadata() {
		logo, err := NewLogo(file)
		if err != nil || CheckLogo(file) != nil || CheckLogo(logo.File) != nil {
			t.Fatalf("%s: %v, %v, %v", format, err, CheckLogo(file), CheckLogo(logo.File))
		}
		if bytes.Contains(logo.File, []byte(private)) || (format != "svg" && !bytes.Contains(logo.File, []byte(turned))) {
			t.Errorf("%s: %q", format, logo.File)
		}

		if format == "jpeg" || format == "png" {
			before, _, _ := image.Decode(bytes.NewReader(file))
			after, _, err := image.Decode(bytes.NewReader(logo.File))
			if err != nil || !bytes.Equal(before.(*image.Gray).Pix, after.(*image.Gray).Pix) {
				t.Errorf("%s: the pixels have changed, %v", format, err)
			}
		}
	}
}

func TestABrokenLogoIsRefusedButStillOpensIfItIsStored(t *testing.T) {
	broken := map[string]string{`<svg viewBox="0 0 9 9"/>`: "xmlns"}
	var banner bytes.Buffer
	if err := png.Encode(&banner, image.NewGray(image.Rect(0, 0, 30_000, 2))); err != nil {
		t.Fatal(err)
	}
	broken[banner.String()] = "30000 × 2 pixels"
	for _, file := range logosWithMetadata() {
		broken[string(file[:len(file)*4/5])] = "cut off"
	}

	for file, cause := range broken {
		if err := CheckLogo([]byte(file)); !strings.Contains(fmt.Sprint(err), cause) {
			t.Errorf("%.20q: %v, want %q", file, err, cause)
		}
		if err := (Brand{}).Validate([]byte(file)); err != nil {
			t.Errorf("%.20q: %v", file, err)
		}
	}
}

func FuzzLogo(f *testing.F) {
	for _, file := range logosWithMetadata() {
		f.Add(file)
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		if logo, err := NewLogo(file); err == nil && len(logo.File) > len(file)*2 {
			t.Errorf("%d bytes became %d", len(file), len(logo.File))
		}
	})
}
