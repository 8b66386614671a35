package pack

import (
	"fmt"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

// captionedFile is the master playlist with captions. Edges serve it as master.m3u8.
const captionedFile = "captioned.m3u8"

// Paths returns the blobs of a packed video by their paths in its folder.
func Paths(m *model.Manifest) map[string]model.Blob {
	out := map[string]model.Blob{"master.m3u8": m.Master}
	if m.Poster != nil {
		out["poster.jpg"] = *m.Poster
	}
	if m.AV1 != nil {
		out[model.AV1Master] = m.AV1.Master
	}
	for _, rc := range m.AllRenditions() {
		out[rc.Name+"/init.mp4"] = rc.Init
		out[rc.Name+"/index.m3u8"] = rc.Playlist
		for n, s := range rc.Segments {
			out[fmt.Sprintf("%s/%d.m4s", rc.Name, n)] = s.Blob
			if s.Take != nil {
				out[rc.Name+"/"+hls.InitFile(n, s.Window)] = s.Take.Init
			}
		}
	}
	if m.Captioned != nil {
		out[captionedFile] = *m.Captioned
	}
	for _, c := range m.Captions {
		addWindows(out, c.Folder, captionExt, c.Playlist, c.Segments)
	}
	if m.Sprites != nil {
		addWindows(out, m.Named(spriteFolder), spriteExt, m.Sprites.Playlist, m.Sprites.Segments)
	}
	return out
}

func addWindows(out map[string]model.Blob, folder, ext string, playlist model.Blob, segments []model.Segment) {
	out[folder+"/index.m3u8"] = playlist
	for n, s := range segments {
		out[fmt.Sprintf("%s/%d%s", folder, n, ext)] = s.Blob
	}
}
