package playback

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func TestSessionReadsOnlyTheFileWithWhichItBegan(t *testing.T) {
	content := func(cut, first, windows int, mark string) *model.Manifest {
		m := &model.Manifest{Cut: cut, FirstWindow: first, KeyWindows: first + windows, Master: model.Blob{CID: mark}, Sprites: &model.Sprites{Playlist: model.Blob{CID: mark}}}
		m.Renditions = []model.RenditionContent{{Rendition: model.Rendition{Name: m.Named("720p")}, Playlist: model.Blob{CID: mark}}}
		m.Captions = []model.Captions{{Folder: m.CaptionsFolder("de"), Playlist: model.Blob{CID: mark}}}
		return m
	}
	v := &model.PublicVideo{Manifest: content(3, 5, 3, "new"), Previous: []*model.Manifest{content(0, 0, 5, "old")}, Still: &model.Blob{CID: "new"}}
	v.Previous[0].Poster = &model.Blob{CID: "old"}
	for path, of := range map[string]string{
		"master.m3u8": "old new", "poster.jpg": "old new", "720p/index.m3u8": "old", "720p-3/index.m3u8": "new", "captions-de/index.m3u8": "old", "captions-de-3/index.m3u8": "new",
		"sprites/index.m3u8": "old", "sprites-3/index.m3u8": "new", "key/4": "old", "key/5": "new", "key/8": "", "1080p/index.m3u8": "",
	} {
		_, o, ok := parsePath("/play/t/" + path)
		if !ok {
			t.Fatalf("%s is no path", path)
		}
		for number, name := range map[int]string{1: "old", 3: "new"} {
			m, err := fileOf(v, number)
			if err != nil {
				t.Fatal(err)
			}
			if f, ok := locate(v, m, o); ok != strings.Contains(of, name) || f.blob != nil && f.blob.CID != name {
				t.Errorf("a session of the %s file asks for %s: found %t, %+v", name, path, ok, f.blob)
			}
		}
	}
	for number, want := range map[int]fault.Kind{2: fault.Expired, 4: fault.Unavailable} {
		if _, err := fileOf(v, number); fault.KindOf(err) != want {
			t.Errorf("file %d: %v, want %v", number, err, want)
		}
	}
}
