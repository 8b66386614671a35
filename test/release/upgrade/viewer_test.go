package upgrade

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/test/harness"
)

// pace is the time between two segment requests. Segments last 2 s.
const pace = 500 * time.Millisecond

// viewer plays one session endlessly with its first ticket. If an edge does not answer, it tries
// the other one, as players do.
type viewer struct {
	site *site
	name string
	play string // of the session, up to the last slash

	mu      sync.Mutex // guards the fields below
	seen    time.Time  // time of the last segment
	dark    time.Duration
	trouble error // last error during the longest gap
	refused []string
	played  int
}

func newViewer(s *site, name string, session harness.Session) *viewer {
	return &viewer{site: s, name: name, play: strings.TrimSuffix(session.HLS, "master.m3u8"), seen: time.Now()}
}

// run plays until ctx ends.
func (v *viewer) run(ctx context.Context) {
	tick := time.NewTicker(pace)
	defer tick.Stop()
	for n := 0; ctx.Err() == nil; {
		err := v.segment(ctx, n)
		if ctx.Err() != nil {
			return
		}
		v.note(err)
		if err != nil {
			v.play = elsewhere(v.site, v.play)
		} else {
			n++
		}
		select {
		case <-ctx.Done():
		case <-tick.C:
		}
	}
}

func (v *viewer) note(err error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if d := time.Since(v.seen); d > v.dark {
		v.dark = d
		if err != nil {
			v.trouble = err
		}
	}
	if err == nil {
		v.seen = time.Now()
		v.played++
	}
	if r, ok := err.(refusal); ok { //nolint:errorlint // made below, never wrapped
		v.refused = append(v.refused, r.Error())
	}
}

// look returns what happened since the last call.
func (v *viewer) look() (played int, dark time.Duration, refused []string, trouble error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	played, dark, refused, trouble = v.played, max(v.dark, time.Since(v.seen)), v.refused, v.trouble
	v.played, v.dark, v.trouble, v.refused = 0, 0, nil, nil
	return played, dark, refused, trouble
}

// refusal is a response that denies access.
type refusal string

func (r refusal) Error() string { return string(r) }

// get requests a file of the session.
func (v *viewer) get(ctx context.Context, url string) ([]byte, error) {
	a, err := v.site.Get(ctx, url)
	switch {
	case err != nil:
		return nil, err
	case a.Status == http.StatusUnauthorized || a.Status == http.StatusForbidden || a.Status == http.StatusNotFound:
		return nil, refusal(fmt.Sprintf("%d %s: %s", a.Status, a.Problem, a.Detail))
	case a.Status != http.StatusOK:
		return nil, fmt.Errorf("%d %s: %s", a.Status, a.Problem, a.Detail)
	}
	return a.Body, nil
}

// segment plays the n-th segment: playlists, key and media. The video repeats at its end.
func (v *viewer) segment(ctx context.Context, n int) error {
	master, err := v.get(ctx, v.play+"master.m3u8")
	if err != nil {
		return err
	}
	rendition := v.play + uris(master)[0]
	folder := rendition[:strings.LastIndexByte(rendition, '/')+1]
	list, err := v.get(ctx, rendition)
	if err != nil {
		return err
	}
	segments := uris(list)
	n %= len(segments)
	key, err := v.get(ctx, v.play+keyOf(list, segments[n]))
	if err != nil {
		return err
	}
	data, err := v.get(ctx, folder+segments[n])
	if err != nil {
		return err
	}
	if len(key) != crypt.KeyBytes {
		return fmt.Errorf("key of %d bytes", len(key))
	}
	plain, err := hls.Decrypt(data, [crypt.KeyBytes]byte(key), n)
	if err != nil || !bytes.Contains(plain, []byte("moof")) {
		return fmt.Errorf("the key does not decrypt segment %d: %v", n, err)
	}
	return nil
}

// uris returns the URIs of a playlist.
func uris(playlist []byte) (out []string) {
	for line := range strings.Lines(string(playlist)) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
			out = append(out, line)
		}
	}
	return out
}

// keyOf returns the path of a segment's key, which is the last one named before the segment.
func keyOf(playlist []byte, segment string) string {
	before, _, _ := strings.Cut(string(playlist), "\n"+segment+"\n")
	_, rest, _ := strings.Cut(before[max(0, strings.LastIndex(before, "#EXT-X-KEY:")):], `URI="../`)
	path, _, _ := strings.Cut(rest, `"`)
	return path
}

// elsewhere returns the same URL at the other edge.
func elsewhere(s *site, url string) string {
	for i, edge := range s.Edges {
		if path, ok := strings.CutPrefix(url, edge); ok {
			return s.Edges[(i+1)%len(s.Edges)] + path
		}
	}
	return url
}
