package container

import (
	"bytes"
	"unicode/utf8"
)

// HeadBytes is how much of a file's start Foreign needs.
const HeadBytes = 4 << 10

// signature is a byte sequence that identifies a kind of file.
type signature struct {
	at     int
	begins string
	what   string
}

// What people upload by mistake, and what to do instead.
const (
	playlist = "is a playlist: it only names other files. Send the film itself"
	sequence = "is one picture of an image sequence. Export the film as MP4 or MOV"
	archive  = "is an archive. Unpack it and send the film that is inside"
	project  = "is a project of an editing program, not the film. Export the film from there as MP4 or MOV"
	raw      = "is a camera's raw recording, which only its maker's program reads. Export it as MP4 or MOV"
	captions = "holds captions, not a film"
	program  = "is a program, not a film"
	webPage  = "is a web page, not the film: the download went wrong"
	old      = "is in a format that is not supported. Convert it to MP4"
)

func photo(kind string) string { return "is a photo (" + kind + "), not a film" }

// signatures lists signatures in a file's first bytes. A longer one comes before its own prefix.
func signatures() []signature {
	return []signature{
		{0, "#EXTM3U", playlist}, {0, "ffconcat", playlist}, {0, "[playlist]", playlist}, {0, "[Playlist]", playlist}, {0, "v=0\no=", playlist}, {0, "v=0\r\no=", playlist},
		{0, "\xff\xd8\xff", photo("JPEG")}, {0, "\x89PNG\r\n\x1a\n", photo("PNG")}, {8, "WEBPVP8X\x0a\x00\x00\x00\x02", "is an animation in WebP, which is not supported. Convert it to MP4 or GIF"},
		{8, "WEBP", photo("WebP")}, {4, "ftypheic", photo("HEIC")}, {4, "ftypheix", photo("HEIC")}, {4, "ftypmif1", photo("HEIC")}, {4, "ftypavif", photo("AVIF")},
		{0, "BM", photo("BMP")}, {0, "8BPS", photo("Photoshop")}, {4, "JXL ", photo("JPEG XL")}, {0, "\xff\x0a", photo("JPEG XL")},
		{0, "II*\x00", "is a photo or one picture of an image sequence (TIFF, DNG). Export the film as MP4 or MOV"},
		{0, "MM\x00*", "is a photo or one picture of an image sequence (TIFF, DNG). Export the film as MP4 or MOV"},
		{0, "SDPX", sequence}, {0, "XPDS", sequence}, {0, "v/1\x01", sequence}, {0, "\x80\x2a\x5f\xd7", sequence},
		{4, "RED1", raw}, {4, "RED2", raw}, {0, "ARRI", raw},
		{0, "PK\x03\x04", "is an archive, a presentation or a project. Unpack it, or export the film as MP4 or MOV"}, {0, "Rar!", archive}, {0, "7z\xbc\xaf\x27\x1c", archive},
		{257, "ustar", archive}, {0, "\x1f\x8b", "is compressed, as archives and Premiere's projects are. Send the film itself, exported as MP4 or MOV"},
		{0, "SQLite format 3", project}, {0, "bplist00", "is a shortcut or a list of settings, not a film"},
		{0, "\x00\x05\x16\x07", "is a companion file of macOS: it has the film's name with ._ before it. Send the film itself"},
		{0, "DVDVIDEO-V", "is the index of a DVD. Send its VOB files"},
		{0, "%PDF", "is a document (PDF), not a film"}, {0, "MZ", program}, {0, "\x7fELF", program}, {0, "MThd", "holds notes (MIDI), not sound. Export it as WAV or MP3"},
		{0, ".RMF", old + " (RealMedia)"}, {0, "WEBVTT", captions}, {0, "[Script Info]", captions}, {0, "1\n00:", captions}, {0, "1\r\n00:", captions},
	}
}

// elements lists tags near the start of XML and HTML files.
func elements() []signature {
	return []signature{
		{0, "<mpd", playlist}, {0, "<asx", playlist}, {0, "<smil", playlist}, {0, "<playlist", playlist}, {0, "<!doctype html", webPage}, {0, "<html", webPage},
		{0, "<svg", photo("SVG")}, {0, "<fcpxml", project}, {0, "<xmeml", project}, {0, "<mlt", project}, {0, "<project", project}, {0, "<plist", "is a list of settings, not a film"},
	}
}

// Foreign recognizes files that are neither video nor audio by their first HeadBytes, and says
// what they are and what to do: "is a photo (JPEG), not a film". It returns "" for everything
// else.
func Foreign(head []byte) string {
	head = bytes.TrimPrefix(head, []byte("\xef\xbb\xbf"))
	for _, m := range signatures() {
		if len(head) >= m.at && bytes.HasPrefix(head[m.at:], []byte(m.begins)) {
			return m.what
		}
	}
	if len(head) > 0 && len(bytes.Trim(head, "\x00")) == 0 {
		return "holds nothing but zeros at its start: the copy is incomplete. Copy it again"
	}
	if !text(head) {
		return ""
	}
	lower := bytes.ToLower(head)
	for _, m := range elements() {
		if bytes.Contains(lower, []byte(m.begins)) {
			return m.what
		}
	}
	if start := bytes.TrimSpace(head); bytes.HasPrefix(start, []byte("{")) {
		return project
	}
	return "is a text file, not a film"
}

// text reports whether head is UTF-8 text.
func text(head []byte) bool {
	for i := 0; i < len(head); {
		r, n := utf8.DecodeRune(head[i:])
		if r == utf8.RuneError && n == 1 && len(head)-i >= utf8.UTFMax || r < ' ' && r != '\n' && r != '\r' && r != '\t' {
			return false
		}
		i += n
	}
	return len(head) > 0
}
