package container_test

import (
	"os"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/media/container"
)

func TestContainerIsFoundByDemuxerName(t *testing.T) {
	for names, want := range map[string]string{
		"mov,mp4,m4a,3gp,3g2,mj2": "mov", "matroska,webm": "matroska", "mpegts": "mpegts", "hls": "", "concat": "", "image2": "", "": "",
	} {
		if c, ok := container.Of(names); c.Demuxer != want || ok != (want != "") {
			t.Errorf("%q: %q, %v", names, c.Demuxer, ok)
		}
	}
}

func TestEndingsBelongToOneContainer(t *testing.T) {
	owner := map[string]string{}
	for _, c := range container.All() {
		if c.Name == "" || c.Demuxer == "" || len(c.Endings) == 0 {
			t.Errorf("%+v", c)
		}
		for _, e := range c.Endings {
			if owner[e] != "" || e != strings.ToLower(strings.Trim(e, ". ")) {
				t.Errorf("ending %q of %s and %s", e, c.Name, owner[e])
			}
			owner[e] = c.Name
		}
	}
}

func TestForeignFilesAreRecognized(t *testing.T) {
	for name, c := range map[string]struct{ head, want string }{
		"playlist":            {"#EXTM3U\n#EXTINF:10,\nfilm.ts\n", "is a playlist"},
		"playlist of Windows": {"\xef\xbb\xbf<asx version=\"3.0\">", "is a playlist"},
		"JPEG":                {"\xff\xd8\xff\xe0\x00\x10JFIF", "is a photo (JPEG)"},
		"iPhone's photo":      {"\x00\x00\x00\x24ftypheic\x00\x00\x00\x00", "is a photo (HEIC)"},
		"WebP":                {"RIFF\x00\x00\x00\x00WEBPVP8 ", "is a photo (WebP)"},
		"animated WebP":       {"RIFF\x00\x00\x00\x00WEBPVP8X\x0a\x00\x00\x00\x02\x00\x00\x00", "is an animation in WebP"},
		"DPX":                 {"SDPX\x00\x00\x20\x00", "image sequence"},
		"ZIP":                 {"PK\x03\x04\x14\x00", "is an archive"},
		"macOS's companion":   {"\x00\x05\x16\x07\x00\x02\x00\x00Mac OS X", "._ before it"},
		"Final Cut":           {`<?xml version="1.0"?><!DOCTYPE fcpxml><fcpxml version="1.10">`, "is a project"},
		"Shotcut":             {`<?xml version="1.0"?><mlt LC_NUMERIC="C">`, "is a project"},
		"CapCut":              {`{"canvas_config":{"height":1080}}`, "is a project"},
		"Resolve's database":  {"SQLite format 3\x00", "is a project"},
		"error page":          {"\n<!DOCTYPE html><html><title>404</title>", "is a web page"},
		"SRT":                 {"1\r\n00:00:01,000 --> 00:00:02,000\r\nHello", "holds captions"},
		"notes in Greek":      {strings.Repeat("Σημειώσεις ", 400)[:4096], "is a text"},
		"zeros":               {strings.Repeat("\x00", 4096), "nothing but zeros"},
		"MP4":                 {"\x00\x00\x00\x20ftypisom\x00\x00\x02\x00", ""},
		"Matroska":            {"\x1a\x45\xdf\xa3\x01\x00\x00\x00", ""},
		"noise":               {"\x93\x01\xfe\x80\x10", ""},
		"nothing":             {"", ""},
	} {
		if got := container.Foreign([]byte(c.head)); c.want == "" && got != "" || !strings.Contains(got, c.want) {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func FuzzForeign(f *testing.F) {
	f.Add([]byte("#EXTM3U"))
	f.Add([]byte("\xef\xbb\xbf{"))
	f.Fuzz(func(t *testing.T, head []byte) {
		if what := container.Foreign(head); what != "" && !strings.HasPrefix(what, "is ") && !strings.HasPrefix(what, "holds ") {
			t.Errorf("%q", what)
		}
	})
}

func TestDocsListEveryContainer(t *testing.T) {
	page, err := os.ReadFile("../../../docs/files.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range container.All() {
		if row := "| " + c.Name + " | `" + strings.Join(c.Endings, "` `") + "` |"; !strings.Contains(string(page), row) {
			t.Errorf("docs/files.md lacks %s", row)
		}
	}
}
