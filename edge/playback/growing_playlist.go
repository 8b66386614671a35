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
	return h.playlists.get(fmt.Sprintf("%s/%d/%s", v.ID, v.Version, rc.Name), func() *reply.File {
		text := []byte(hls.Playlist(*rc, m.KeyWindow, m.Whole > 0))
		return reply.NewFile(playlistType, reply.Hash(text), text)
	})
}
