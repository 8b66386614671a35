package playback

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"path"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/content/live"
	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// partsQuery requests the master playlist of a show with low latency. aloneQuery implies it.
	partsQuery = "parts"
	// interruptedWait is how long a request blocks while a show is interrupted.
	interruptedWait = time.Second
	// aheadWait is how long a request waits for a key or init segment that a playlist may have named already.
	aheadWait = 3 * hls.PartTarget
)

// Shows has the heads of running shows; *live.Shows implements it.
type Shows interface {
	View(ctx context.Context, id model.VideoID) (*live.View, error)
	Last(id model.VideoID) *live.View
	Requested(id model.VideoID, rendition, part int)
}

// followShow returns the manifest of a running show with its segments and begun key windows, and sets a.show. If the
// object is about to exist, it waits for it.
func (a *answer) followShow(m *model.Manifest) (*model.Manifest, error) {
	const op = "edge/playback.followShow"
	if !m.Live {
		a.show = a.endedShow(m)
		return m, nil
	}
	for begun := time.Now(); ; {
		view, err := a.Shows.View(a.r.Context(), m.Video)
		if err != nil {
			return nil, err
		}
		a.show = view
		patience, err := a.patience()
		if patience == 0 || err != nil {
			return &view.Manifest, err
		}
		if view.Interrupted {
			patience = min(patience, interruptedWait)
		}
		if left := patience - time.Since(begun); left > 0 && a.Stopping.Err() == nil {
			if err := a.block(view.Outdated, left); err != nil {
				return nil, err
			}
		} else if k := a.object.kind; k == keyObject || k == initObject || k == partsObject && view.Interrupted {
			return &view.Manifest, nil
		} else {
			return nil, fault.New(op, fault.Unavailable, "this part of the show has not arrived")
		}
	}
}

// endedShow returns the view of a show that has ended. Its recording has no parts, but players that are in the middle
// of the last segment still need them.
func (a *answer) endedShow(m *model.Manifest) *live.View {
	if k := a.object.kind; k == partObject || k == partsObject {
		if last := a.Shows.Last(m.Video); last != nil && (last.Ended || k == partObject) {
			return last
		}
	}
	return &live.View{Head: hls.Recorded(m)}
}

// patience returns how long the request may wait for a newer view, 0 if it can be answered from this one.
func (a *answer) patience() (time.Duration, error) {
	h, o := a.show.Head, a.object
	if h.Ended {
		return 0, nil
	}
	if o.kind == keyObject && o.number == h.Manifest.KeyWindows {
		return aheadWait, nil
	}
	r, lacks := h.Index(o.rendition), false
	if r < 0 {
		return 0, nil
	}
	switch stored := len(h.Manifest.Renditions[r].Segments); {
	case stored == 0:
		lacks = true
	case o.kind == initObject && a.initOfShow(r) == nil:
		return aheadWait, nil
	case o.kind == segmentObject:
		_, soon := h.Reaches(r, o.number, -1)
		lacks = o.number >= stored && soon
	case o.kind == partObject:
		lacks = o.number >= h.NextID(r) && o.number <= h.NextID(r)+2
	case o.kind == partsObject:
		segment, part, ok := directives(a.r)
		has, soon := h.Reaches(r, segment, part)
		if !ok || !soon && !h.Interrupted {
			return 0, fault.New("edge/playback.patience", fault.Invalid, "_HLS_msn is malformed, missing or too far ahead")
		}
		lacks = !has
	}
	if lacks {
		return 3 * h.Target(), nil // RFC 8216bis, 6.2.5.2
	}
	return 0, nil
}

// directives reads which segment and part a playlist must have, -1 for any.
func directives(r *http.Request) (segment, part int, ok bool) {
	segment, part, ok = -1, -1, true
	q := r.URL.Query()
	if q.Has("_HLS_msn") || q.Has("_HLS_part") {
		segment, ok = parseNumber(q.Get("_HLS_msn"))
	}
	if ok && q.Has("_HLS_part") {
		part, ok = parseNumber(q.Get("_HLS_part"))
	}
	return segment, part, ok
}

// block waits for a change, such as a newer view. A viewer who loses the right meanwhile is refused at once.
func (a *answer) block(changed <-chan struct{}, longest time.Duration) error {
	a.blocked.Add(1)
	defer a.blocked.Add(-1)
	timer := time.NewTimer(longest)
	defer timer.Stop()
	select {
	case <-changed:
	case <-timer.C:
	case <-a.Stopping.Done():
	case <-a.grant.Context.Done():
	case <-a.r.Context().Done():
		return http.ErrAbortHandler
	}
	return a.Check()
}

// locateInShow finds the files that only shows have, and leaves the others to locate.
func (a *answer) locateInShow(v *model.PublicVideo, m *model.Manifest) (file, bool) {
	h, o := a.show, a.object
	r := h.Index(o.rendition)
	switch {
	case o.kind == masterObject && m.Live && !o.av1:
		name := hls.SlidingFile
		if q := a.r.URL.RawQuery; q == aloneQuery || q == partsQuery {
			name = hls.PartsFile
		}
		return a.written(name, func() string { return string(withoutCaptions([]byte(h.Master(name)))) }), true
	case r < 0:
	case o.kind == slidingObject, o.kind == playlistObject && m.Live:
		return a.written(o.rendition, func() string { return h.Sliding(r) }), true
	case o.kind == partsObject:
		delta := a.r.URL.Query().Has("_HLS_skip")
		return a.written(o.rendition+"/"+strconv.FormatBool(delta), func() string { return h.WithParts(r, delta) }), true
	case o.kind == partObject:
		part := h.Part(r, o.number)
		return file{part: part}, part != nil
	case o.kind == initObject:
		blob := a.initOfShow(r)
		return file{blob: blob, contentType: mp4Type}, blob != nil
	}
	return locate(v, m, o)
}

// written returns a playlist of the show, which is written once for all viewers.
func (a *answer) written(name string, write func() string) file {
	build := func() *reply.File {
		text := []byte(write())
		return reply.NewFile(playlistType, reply.Hash(text), text)
	}
	if a.show.Manifest.Live {
		return file{contentType: playlistType, text: live.Once(a.show, name, build)}
	}
	return file{contentType: playlistType, text: a.playlists.get(a.show.Manifest.Root+"/"+name, build)}
}

// initOfShow finds an init segment. Its number is the key window in which its take begins.
func (a *answer) initOfShow(r int) *model.Blob {
	rc, window := &a.show.Manifest.Renditions[r], a.object.number
	if window == 0 {
		return &rc.Init
	}
	for _, p := range a.show.Parts[r] {
		if p.Take != nil && p.Window == window {
			return &p.Take.Init
		}
	}
	for _, s := range rc.Segments {
		if s.Take != nil && s.Window == window {
			return &s.Take.Init
		}
	}
	return nil
}

// toSource redirects a player whose rendition the show has lost. Segments and parts have the same numbers in both.
func (a *answer) toSource() bool {
	if a.object.rendition != model.ShowSmall || a.show.Index(model.ShowSmall) >= 0 {
		return false
	}
	to := url.URL{Path: "../" + model.ShowSource + "/" + path.Base(a.r.URL.Path), RawQuery: a.r.URL.RawQuery}
	a.w.Header().Set("Cache-Control", "no-store")
	http.Redirect(a.w, a.r, to.String(), http.StatusTemporaryRedirect)
	return true
}

// sendPart sends a part from memory, or as it arrives from the relay or the origin.
func (a *answer) sendPart(p *hls.Part) (outcome string, err error) {
	if a.r.Method == http.MethodGet && !a.grant.Video.IsPreview() {
		a.Audience.Watched(a.grant.Video, model.DeviceOf(a.r.UserAgent()), p.Duration)
	}
	if p.Blob != nil {
		a.Shows.Requested(a.show.Manifest.Video, a.show.Index(a.object.rendition), p.ID)
		return a.sendFile(file{blob: p.Blob, contentType: segmentType})
	}

	a.limitTime(int64(len(p.Data)))
	a.bind()
	part := reply.Representation{ETag: strconv.Quote(a.object.rendition + "-" + strconv.Itoa(p.ID)),
		ContentType: segmentType, CacheControl: "no-store", Body: p.Data}
	outcome, err = part.SendWith(a.w, a.r, a.sendUrgent)
	if err == nil && a.r.ProtoMajor < 3 && a.r.Method == http.MethodGet { // a QUIC stream counts its own
		a.Metrics.bytes(a.r, a.object, int64(len(p.Data)))
	}
	return cmp.Or(outcome, string(cache.Hit)), err
}

// openBlob opens a blob of the requested video. Those of a running show have a cache of their own.
func (a *answer) openBlob(ctx context.Context, o object, b *model.Blob) (cache.Object, cache.Outcome, error) {
	if o.kind == partObject || (a.show != nil && a.show.Manifest.Live) {
		at := upstream.InShow{Show: a.show.Manifest.Video}
		if o.kind == partObject {
			at.IsPart, at.Rendition, at.Part = true, a.show.Index(o.rendition), o.number
		}
		return a.ShowBlobs.Open(live.At(ctx, at), *b)
	}
	return a.open(ctx, a.grant.Video, o, b)
}
