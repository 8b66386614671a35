package hls

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// The Media Playlists of a show's rendition. The first two go on after its end, for players that are still following.
const (
	SlidingFile   = "live.m3u8"  // the latest whole segments
	PartsFile     = "parts.m3u8" // the whole show, with parts
	RecordingFile = "index.m3u8"
)

const (
	// slidingLength is how far back SlidingFile goes. It is more than three of the longest segments.
	slidingLength = time.Minute
	// slidingTargets shortens that for short segments, which keeps each reload below 2 kB.
	slidingTargets = 15
	// skipTargets is how many target durations a Playlist Delta Update lists, the least that is allowed.
	skipTargets = 6
)

// InitFile names the init segment of the take that begins with segment n. The window tells it from a take that was
// lost before it was stored.
func InitFile(n, window int) string {
	if n == 0 {
		return "init.mp4"
	}
	return fmt.Sprintf("init-%d.mp4", window)
}

// Recording writes the RecordingFile of a rendition.
func (h *Head) Recording(r int) string {
	w := h.begin(r, 0, Version, nil)
	w.WriteString("#EXT-X-MEDIA-SEQUENCE:0\n#EXT-X-PLAYLIST-TYPE:VOD\n")
	w.stored(len(w.segments))
	return w.String() + "#EXT-X-ENDLIST\n"
}

// Sliding writes the SlidingFile of a rendition. It lists only what is stored, so no crash can change an entry.
func (h *Head) Sliding(r int) string {
	w := h.begin(r, h.lastStored(r, min(slidingLength, slidingTargets*h.Target())), Version, h.resumptions())
	w.explicitIV = true // Shaka 5.2 derives wrong ones once the playlist has dropped a segment
	fmt.Fprintf(w, "#EXT-X-MEDIA-SEQUENCE:%d\n#EXT-X-DISCONTINUITY-SEQUENCE:%d\n", w.n, max(0, w.takes-1))
	w.stored(len(w.segments))
	if h.Ended {
		w.WriteString("#EXT-X-ENDLIST\n")
	}
	return w.String()
}

// WithParts writes the PartsFile of a rendition, or its Playlist Delta Update. A comment gives our player the run, and
// says whether the show is interrupted.
func (h *Head) WithParts(r int, delta bool) string {
	const versionWithSkip = 9
	parts, whole, first := h.recent(r, partsListed), len(h.Manifest.Renditions[r].Segments), 0
	if len(parts) > 0 {
		whole = min(whole, parts[0].Segment)
	}
	if delta && !h.Ended {
		first = min(whole, h.lastStored(r, skipTargets*h.Target()))
	}
	w := h.begin(r, first, versionWithSkip, nil)
	fmt.Fprintf(w, "#EXT-X-SERVER-CONTROL:CAN-BLOCK-RELOAD=YES,PART-HOLD-BACK=%.3f,CAN-SKIP-UNTIL=%d\n",
		3*PartTarget.Seconds(), skipTargets*h.Manifest.TargetSeconds)
	fmt.Fprintf(w, "#EXT-X-PART-INF:PART-TARGET=%.3f\n#EXT-X-MEDIA-SEQUENCE:0\n", PartTarget.Seconds())
	if first > 0 {
		fmt.Fprintf(w, "#EXT-X-SKIP:SKIPPED-SEGMENTS=%d\n", first)
	}
	w.stored(whole)
	w.parts(parts)
	if h.Ended {
		return w.String() + "#EXT-X-ENDLIST\n"
	}
	if len(parts) > 0 && parts[len(parts)-1].EndsWindow {
		w.key(w.window + 1) // Shaka decrypts a hinted part with the key in force at the hint
	}
	fmt.Fprintf(w, "#EXT-X-PRELOAD-HINT:TYPE=PART,URI=\"part-%d.m4s\"\n", h.NextID(r))
	for other, rc := range h.Manifest.Renditions {
		if segment, part, _ := h.newest(other); other != r && len(h.Parts[other]) > 0 {
			fmt.Fprintf(w, "#EXT-X-RENDITION-REPORT:URI=\"../%s/%s\",LAST-MSN=%d,LAST-PART=%d\n",
				rc.Name, PartsFile, segment, part)
		}
	}
	fmt.Fprintf(w, "# run=%d interrupted=%t\n", h.Run, h.Interrupted)
	return w.String()
}

// lastStored returns the number of the newest segment from which the stored ones last this long, or 0.
func (h *Head) lastStored(r int, length time.Duration) int {
	for n, s := range slices.Backward(h.Manifest.Renditions[r].Segments) {
		if length -= s.Duration; length <= 0 {
			return n
		}
	}
	return 0
}

// resumptions returns the numbers of the segments with which an encoder came back in the same format. The timestamps
// continue there, so SlidingFile needs no discontinuity, at which VLC 3 quits and Shaka 5.2 loses the live edge.
// The source decides for all renditions, because their discontinuities must match.
func (h *Head) resumptions() map[int]bool {
	resumes, init := map[int]bool{}, ""
	for n, s := range h.Manifest.Renditions[0].Segments {
		if s.Take != nil {
			resumes[n], init = n > 0 && s.Take.Init.CID == init, s.Take.Init.CID
		}
	}
	return resumes
}

// showWriter writes the segments of a playlist in order.
type showWriter struct {
	strings.Builder
	segments []model.Segment
	n        int       // the next one
	at       time.Time // when it began
	takes    int       // that began before it
	init     string
	window   int // of the key in force; -1 for none

	explicitIV bool         // each segment has a key tag with its IV
	resumes    map[int]bool // segments whose take gets only a new date
}

// begin starts a playlist whose first segment has this number.
func (h *Head) begin(r, first, version int, resumes map[int]bool) *showWriter {
	w := &showWriter{segments: h.Manifest.Renditions[r].Segments, window: -1, resumes: resumes}
	fmt.Fprintf(w, "#EXTM3U\n#EXT-X-VERSION:%d\n#EXT-X-TARGETDURATION:%d\n", version, h.Manifest.TargetSeconds)
	for _, s := range w.segments[:first] {
		w.enter(s.Take, s.Window)
		w.n, w.at = w.n+1, w.at.Add(s.Duration)
	}
	return w
}

// enter notes the take, if any, that begins with the next segment, and reports whether it needs its own init segment.
func (w *showWriter) enter(t *model.Take, window int) bool {
	if t == nil {
		return false
	}
	if w.at = t.At; w.resumes[w.n] {
		return false
	}
	w.takes, w.init = w.takes+1, InitFile(w.n, window)
	return true
}

// open writes the tags in front of a segment. Init segments are not encrypted, so no key may be in force at EXT-X-MAP.
func (w *showWriter) open(t *model.Take, window int) {
	newInit := w.enter(t, window)
	if newInit && w.n > 0 {
		w.WriteString("#EXT-X-DISCONTINUITY\n")
	}
	if newInit && w.window >= 0 {
		w.WriteString("#EXT-X-KEY:METHOD=NONE\n")
		w.window = -1
	}
	if w.window < 0 {
		fmt.Fprintf(w, "#EXT-X-MAP:URI=%q\n", w.init)
	}
	if w.window < 0 || t != nil {
		fmt.Fprintf(w, "#EXT-X-PROGRAM-DATE-TIME:%s\n", w.at.UTC().Format("2006-01-02T15:04:05.000Z"))
	}
	if window != w.window || w.explicitIV {
		w.key(window)
	}
}

func (w *showWriter) key(window int) {
	fmt.Fprintf(w, "#EXT-X-KEY:METHOD=AES-128,URI=\"../key/%d\"", window)
	if w.explicitIV {
		fmt.Fprintf(w, ",IV=0x%X", vector(w.n))
	}
	w.WriteString("\n")
	w.window = window
}

func (w *showWriter) close(d time.Duration) {
	fmt.Fprintf(w, "#EXTINF:%.3f,\n%d.m4s\n", d.Seconds(), w.n)
	w.n++
}

func (w *showWriter) stored(end int) {
	for _, s := range w.segments[w.n:end] {
		w.open(s.Take, s.Window)
		w.close(s.Duration)
	}
}

func (w *showWriter) parts(parts []*Part) {
	var length time.Duration
	for _, p := range parts {
		w.open(p.Take, p.Window)
		fmt.Fprintf(w, "#EXT-X-PART:DURATION=%.3f,URI=\"part-%d.m4s\"", p.Duration.Seconds(), p.ID)
		if p.Independent {
			w.WriteString(",INDEPENDENT=YES")
		}
		w.WriteString("\n")
		if length += p.Duration; p.Last {
			w.close(length)
			length = 0
		}
	}
}
