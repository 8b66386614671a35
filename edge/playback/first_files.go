package playback

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxFirstFile limits each file that is sent with a new session. The response is not
	// compressed, and the player gets the playlist of a long video sooner by requesting it in
	// parallel with the first segment.
	maxFirstFile = 4 << 10
	// firstFilesTimeout is how long the response waits for files that this edge does not have. The
	// player requests any that arrive later.
	firstFilesTimeout = 50 * time.Millisecond
	// prefetchTime is how long this edge fetches the first segments without a reader. Meanwhile
	// the player starts and requests them.
	prefetchTime = 2 * time.Second
)

// firstFile is a file that players request first.
type firstFile struct {
	path   string
	object object
}

// Start is how a player begins.
type Start struct {
	At   time.Duration // in the video
	AV1  bool          // if the video has it
	Load bool

	// Limits for the first rendition, 0 for none.
	MaxBitrate int // bits a second on average, without separate sound
	MaxHeight  int // of the shorter side
}

// picture returns the name of the best video rendition within the limits, or else of the smallest.
func (s Start) picture(largestFirst []model.RenditionContent) (name string) {
	for _, r := range largestFirst {
		if r.Kind != model.VideoRendition || len(r.Segments) == 0 {
			continue
		}

		name = r.Name
		fitsConnection := s.MaxBitrate == 0 || r.AverageBandwidth <= s.MaxBitrate
		fitsScreen := s.MaxHeight == 0 || min(r.Width, r.Height) <= s.MaxHeight
		if fitsConnection && fitsScreen {
			break
		}
	}
	return name
}

// First is what it needs for that.
type First struct {
	Paths  []string
	Files  map[string][]byte
	HasAV1 bool
}

// FirstFiles lists the paths, below /play/{ticket}/, that a player requests first.
// With Load, it returns the contents of small playlists and init segments,
// which every session may have, instead of their paths, and begins to fetch the first segments. Each
// request that a page need not make saves milliseconds of a browser's main thread
// (see package watchpage). Segments at a CDN are listed by their URLs.
func (h *Handler) FirstFiles(ctx context.Context, video model.VideoID, session model.SessionID, s Start) (out First) {
	v, err := h.Facts.Video(ctx, video)
	if err != nil {
		return out // players work without them
	}
	m, err := fileOf(v, session.File()) // it may have been replaced since the session was opened
	if err != nil || m.Live {
		return out
	}
	out.HasAV1 = m.AV1 != nil
	s.AV1 = s.AV1 && out.HasAV1
	first := firstFiles(m, s)
	if s.Load {
		h.prefetch(ctx, v, m, first)
		out.Files = h.loadSmall(ctx, v, m, first)
	}
	for _, f := range first {
		switch o := f.object; {
		case o.kind == segmentObject && h.usesCDN(video, m):
			out.Paths = append(out.Paths, h.cdnURL(video, m.Rendition(o.rendition), o.number))
		case out.Files[f.path] == nil:
			out.Paths = append(out.Paths, f.path)
		}
	}
	return out
}

// firstFiles lists the files of one video rendition, and of the default audio track.
func firstFiles(m *model.Manifest, s Start) []firstFile {
	master, renditions := "master.m3u8", m.Renditions
	if s.AV1 {
		master, renditions = model.AV1Master, m.AV1WithSound()
	}
	all := []firstFile{{master, object{kind: masterObject, av1: s.AV1}}}
	var key, inits, segments []firstFile
	seen := map[model.RenditionKind]bool{}
	picture := s.picture(renditions)
	for _, rc := range renditions {
		otherPicture := rc.Kind == model.VideoRendition && rc.Name != picture
		if otherPicture || seen[rc.Kind] || len(rc.Segments) == 0 {
			continue
		}
		seen[rc.Kind] = true
		all = append(all, firstFile{rc.Name + "/index.m3u8", object{kind: playlistObject, rendition: rc.Name}})
		inits = append(inits, firstFile{rc.Name + "/init.mp4", object{kind: initObject, rendition: rc.Name}})
		n := segmentAt(rc.Segments, s.At)
		segments = append(segments, firstFile{fmt.Sprintf("%s/%d.m4s", rc.Name, n), object{kind: segmentObject, rendition: rc.Name, number: n}})
		if w := rc.Segments[n].Window; w < m.KeyWindows && key == nil { // at most one, because of the limit of keys
			key = []firstFile{{fmt.Sprintf("key/%d", w), object{kind: keyObject, number: w}}}
		}
	}
	all = append(all, key...)
	all = append(all, inits...)
	return append(all, segments...)
}

// segmentAt returns the number of the segment that a time is in, or the last one after the end.
func segmentAt(segments []model.Segment, at time.Duration) int {
	n := 0
	for at > 0 && n < len(segments)-1 {
		if at -= segments[n].Duration; at >= 0 {
			n++
		}
	}
	return n
}

// prefetch begins to fetch the first segments into the cache. A fill without readers is stopped,
// so players that never request them cost no more than prefetchTime.
func (h *Handler) prefetch(ctx context.Context, v *model.PublicVideo, m *model.Manifest, first []firstFile) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	time.AfterFunc(h.PrefetchTime, cancel)
	for _, f := range first {
		if f.object.kind != segmentObject {
			continue
		}
		if found, ok := locate(v, m, f.object); ok {
			for _, b := range found.segment.Variants() {
				_, _, _ = h.Blobs.Open(ctx, *b) // the player's own request reports errors
			}
		}
	}
}

// loadSmall fetches the playlists and init segments in parallel.
func (h *Handler) loadSmall(ctx context.Context, v *model.PublicVideo, m *model.Manifest, first []firstFile) map[string][]byte {
	ctx, cancel := context.WithTimeout(ctx, h.FirstFilesTimeout)
	defer cancel()
	var (
		fetching sync.WaitGroup
		mu       sync.Mutex // guards files
	)
	files := map[string][]byte{}
	for _, f := range first {
		if f.object.kind == keyObject || f.object.kind == segmentObject {
			continue // requested with the ticket, so that the grant is checked
		}
		found, ok := locate(v, m, f.object)
		if !ok || found.size() > maxFirstFile {
			continue
		}
		fetching.Go(func() {
			b, err := h.load(ctx, v, m, f.object, found)
			if err != nil || len(b) > maxFirstFile { // the URLs of a CDN make a playlist longer
				return // the player requests it
			}
			mu.Lock()
			defer mu.Unlock()
			files[f.path] = b
		})
	}
	fetching.Wait()
	return files
}

func (h *Handler) load(ctx context.Context, v *model.PublicVideo, m *model.Manifest, o object, f file) ([]byte, error) {
	if f.contentType == playlistType {
		text, _, err := h.playlist(ctx, v, m, o, f)
		if err != nil {
			return nil, err
		}
		return h.forCDN(v.ID, m, o, text, false).Plain, nil
	}
	obj, _, err := h.open(ctx, v.ID, o, f.blob)
	if err != nil {
		return nil, err
	}
	return obj.Bytes(ctx)
}
