package playback

import (
	"net/http"
	"sort"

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
	if !p.Experience.IsZero() {
		a.Audience.Experienced(a.grant.Video, p.Experience)
	}
}

// countSegment counts the segments of video renditions. Those of audio renditions are requested besides them.
// Viewers who finish a replaced file add watch time, but are not counted at places of the current one.
func (a *answer) countSegment(m *model.Manifest, current bool) {
	if a.grant.Video.IsPreview() || a.r.Method != http.MethodGet || !wantsWhole(a.r) {
		return
	}
	if r := m.Rendition(a.object.rendition); r != nil && (r.Kind == model.VideoRendition || m.IsShow()) {
		if current && !m.Live { // retention needs the whole length
			a.Audience.Segment(a.grant.Video, a.object.number, len(r.Segments))
		}
		if a.object.number < len(r.Segments) {
			a.Audience.Watched(a.grant.Video, model.DeviceOf(a.r.UserAgent()), r.Segments[a.object.number].Duration)
		}
	}
}

// wantsWhole reports whether a request is for a whole file. Players that use FFmpeg ask for it as a range.
func wantsWhole(r *http.Request) bool {
	part := r.Header.Get("Range")
	return part == "" || part == "bytes=0-"
}

// countWindow counts the segments that a key opens. It replaces countSegment for a file whose segments
// come from a CDN. A window counts once for a session, because some players request its key for each rendition.
func (a *answer) countWindow(m *model.Manifest, current bool) {
	window := a.object.number
	if a.r.Method != http.MethodGet || !a.rates.firstUse(a.grant.Session, window-m.FirstWindow) {
		return
	}
	for i := range m.Renditions {
		if m.Renditions[i].Kind != model.VideoRendition {
			continue
		}
		segments := m.Renditions[i].Segments
		n := sort.Search(len(segments), func(n int) bool { return segments[n].Window >= window })
		for ; n < len(segments) && segments[n].Window == window; n++ {
			if current {
				a.Audience.Segment(a.grant.Video, n, len(segments))
			}
			a.Audience.Watched(a.grant.Video, model.DeviceOf(a.r.UserAgent()), segments[n].Duration)
		}
		return
	}
}
