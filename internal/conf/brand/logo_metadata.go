package brand

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"regexp"
	"slices"
)

// Cameras and drawing programs put positions, names and paths into a picture. Each function here copies a file without
// them, leaves its pixels as they are, and reports whether the file is complete. Of EXIF only the orientation stays.

const (
	exifHeader     = "Exif\x00\x00"
	orientationTag = 0x0112
)

// orientationOnly returns EXIF data that has nothing but the orientation of the given data; nil if that is upright.
func orientationOnly(exif []byte) []byte {
	const headerBytes, entryBytes = 8, 12
	exif = bytes.TrimPrefix(exif, []byte(exifHeader))
	if len(exif) < headerBytes {
		return nil
	}
	var order binary.ByteOrder = binary.BigEndian
	if exif[0] == 'I' {
		order = binary.LittleEndian
	}

	directory := exif[min(uint64(order.Uint32(exif[4:])), uint64(len(exif))):]
	if len(directory) < 2 {
		return nil
	}
	entries := directory[2:min(len(directory), 2+entryBytes*int(order.Uint16(directory)))]
	for entry := range slices.Chunk(entries, entryBytes) {
		if len(entry) < entryBytes || order.Uint16(entry) != orientationTag {
			continue
		}
		if value := order.Uint16(entry[8:]); value >= 2 && value <= 8 {
			const directoryOfOne, shortEntry = "MM\x00\x2a\x00\x00\x00\x08\x00\x01", "\x01\x12\x00\x03\x00\x00\x00\x01\x00"
			return slices.Concat([]byte(directoryOfOne+shortEntry), []byte{byte(value)}, make([]byte, 6))
		}
	}
	return nil
}

// The markers of JPEG (ITU-T T.81, table B.1).
const (
	jpegRestart0 = 0xd0
	jpegStart    = 0xd8
	jpegEnd      = 0xd9
	jpegApp0     = 0xe0
	jpegApp1     = 0xe1
	jpegApp15    = 0xef
	jpegComment  = 0xfe
)

// cleanJPEG also drops what follows the picture, where phones put further ones.
func cleanJPEG(rest []byte) (out []byte, isComplete bool) {
	for len(rest) >= 2 {
		marker := rest[1]
		hasNoLength := marker <= 1 || marker == 0xff || (marker >= jpegRestart0 && marker <= jpegStart)
		switch {
		case rest[0] != 0xff || hasNoLength: // the coded pixels are copied this way too
			out, rest = append(out, rest[0]), rest[1:]
			continue
		case marker == jpegEnd:
			return append(out, rest[:2]...), true
		case len(rest) < 4:
			return out, false
		}

		size := 2 + max(2, int(binary.BigEndian.Uint16(rest[2:])))
		if size > len(rest) {
			return out, false
		}
		out, rest = append(out, cleanJPEGSegment(rest[:size])...), rest[size:]
	}
	return out, false
}

func cleanJPEGSegment(segment []byte) []byte {
	marker, content := segment[1], segment[4:]
	begins := func(name string) bool { return bytes.HasPrefix(content, []byte(name)) }
	isMetadata := marker == jpegComment || (marker >= jpegApp0 && marker <= jpegApp15)
	setsColours := marker != jpegComment && (begins("JFIF\x00") || begins("ICC_PROFILE\x00") || begins("Adobe"))

	if !isMetadata || setsColours {
		return segment
	}
	if exif := orientationOnly(content); marker == jpegApp1 && begins(exifHeader) && exif != nil {
		return slices.Concat([]byte{0xff, jpegApp1, 0, byte(2 + len(exifHeader) + len(exif))}, []byte(exifHeader), exif)
	}
	return nil
}

func cleanPNG(file []byte) (out []byte, isComplete bool) {
	const signatureBytes, frameBytes = 8, 12 // a chunk's frame is its length, its type and its checksum
	out, rest := slices.Clone(file[:signatureBytes]), file[signatureBytes:]

	for len(rest) >= frameBytes {
		size := frameBytes + uint64(binary.BigEndian.Uint32(rest))
		chunk := rest[:min(size, uint64(len(rest)))]
		rest = rest[len(chunk):]

		switch string(chunk[4:8]) {
		case "IEND":
			return append(out, chunk...), true
		case "IHDR", "PLTE", "IDAT", "tRNS", "gAMA", "cHRM", "sRGB", "iCCP", "cICP", "sBIT", "acTL", "fcTL", "fdAT":
			out = append(out, chunk...)
		case "eXIf":
			if exif := orientationOnly(chunk[8:]); exif != nil {
				typed := append([]byte("eXIf"), exif...)
				out = append(binary.BigEndian.AppendUint32(out, uint32(len(exif))), typed...)
				out = binary.BigEndian.AppendUint32(out, crc32.ChecksumIEEE(typed))
			}
		}
	}
	return out, false
}

// cleanWebP follows RFC 9649, 2.7.
func cleanWebP(file []byte) (out []byte, isComplete bool) {
	const headerBytes, frameBytes = 12, 8
	const flagsAt, hasXMP, hasEXIF = headerBytes + frameBytes, 0x04, 0x08
	end := frameBytes + uint64(binary.LittleEndian.Uint32(file[4:]))
	out, rest := slices.Clone(file[:headerBytes]), file[headerBytes:max(headerBytes, min(end, uint64(len(file))))]

	var exif []byte
	for len(rest) >= frameBytes {
		size := frameBytes + uint64(binary.LittleEndian.Uint32(rest[4:]))
		chunk := rest[:min(size+size%2, uint64(len(rest)))]
		rest = rest[len(chunk):]

		switch string(chunk[:4]) {
		case "VP8 ", "VP8L", "VP8X", "ALPH", "ICCP", "ANIM", "ANMF":
			out = append(out, chunk...)
		case "EXIF":
			exif = orientationOnly(chunk[frameBytes:])
		}
	}

	if len(out) > flagsAt && bytes.HasPrefix(out[headerBytes:], []byte("VP8X")) {
		out[flagsAt] &^= hasXMP | hasEXIF
		if exif != nil {
			out[flagsAt] |= hasEXIF
			out = append(binary.LittleEndian.AppendUint32(append(out, "EXIF"...), uint32(len(exif))), exif...)
		}
	}
	binary.LittleEndian.PutUint32(out[4:], uint32(len(out)-frameBytes))
	return out, end <= uint64(len(file))
}

// svgMetadata matches comments, the metadata element, and the attributes in which Inkscape notes files.
var svgMetadata = regexp.MustCompile(`(?s)<!--.*?-->|<metadata(\s[^>]*[^/>])?>.*?</metadata>|` +
	`\s(sodipodi:(docname|docbase|absref)|inkscape:export-filename)="[^"]*"`)

func cleanSVG(file []byte) (out []byte, isComplete bool) {
	return svgMetadata.ReplaceAll(file, nil), isCompleteXML(file)
}
