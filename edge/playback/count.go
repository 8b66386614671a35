package playback

import (
	"net/http"

	"github.com/streamgate/streamgate/edge/reports/cmcd"
	"github.com/streamgate/streamgate/internal/model"
)

// count adds what a player reported to the statistics of its video.
func (a *answer) count(p cmcd.Playback) {
	if a.grant.Video.IsPreview() {
		return
	}
	if p.Started {
		a.Audience.Started(a.grant.Video, p.StartupMS)
	}
	if p.Stalled {
		a.Audience.Stalled(a.grant.Video)
	}
}

// countSegment counts the segments of video renditions. Those of audio renditions are requested besides them. m is the
// present content, so that viewers who finish a replaced file are not counted at places of the new one.
func (a *answer) countSegment(m *model.Manifest) {
	if a.grant.Video.IsPreview() || a.r.Method != http.MethodGet || a.r.Header.Get("Range") != "" {
		return
	}
	if r := m.Rendition(a.object.rendition); r != nil && r.Kind == model.VideoRendition {
		a.Audience.Segment(a.grant.Video, a.object.number, len(r.Segments))
	}
}
