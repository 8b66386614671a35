package playback

import (
	"fmt"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

// growing writes the playlist of a rendition while the rest of its video is transcoded. Players load it again until it is
// complete. If the rest has failed, it ends with what there is.
func (h *Handler) growing(v *model.PublicVideo, m *model.Manifest, rc *model.RenditionContent) *reply.File {
	id := fmt.Sprintf("%s/%d/%s", v.ID, v.Version, rc.Name)
	if f, ok := h.playlists.known.Get(id); ok {
		return f
	}
	made, _, _ := h.playlists.once.Do(id, func() (any, error) {
		text := []byte(hls.Playlist(*rc, m.KeyWindow, m.Whole > 0))
		f := reply.NewFile(playlistType, reply.Hash(text), text)
		h.playlists.known.Add(id, f)
		return f, nil
	})
	return made.(*reply.File)
}
