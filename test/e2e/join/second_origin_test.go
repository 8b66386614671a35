package join

import (
	"context"
	"fmt"
	"net/url"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness"
)

var (
	rendition = regexp.MustCompile(`(?m)^[^#\s].*$`)
	keyURI    = regexp.MustCompile(`#EXT-X-KEY:.*URI="([^"]+)"`)
)

// play fetches a session's playlists and the first segment of a rendition, and its key unless the
// origin is away.
func play(ctx context.Context, c *harness.Cluster, hls string, away bool) error {
	follow := func(base string, in []byte, link *regexp.Regexp) (string, []byte, error) {
		found := link.FindSubmatch(in)
		if found == nil {
			return "", nil, fmt.Errorf("%s has no %s:\n%s", base, link, in)
		}
		from, err := url.Parse(base)
		if err != nil {
			return "", nil, err
		}
		to, err := from.Parse(strings.TrimSpace(string(found[len(found)-1])))
		if err != nil {
			return "", nil, err
		}
		body, err := read(ctx, c, to.String())
		return to.String(), body, err
	}
	master, err := read(ctx, c, hls)
	if err != nil {
		return err
	}
	at, list, err := follow(hls, master, rendition)
	if err != nil {
		return err
	}
	if !away {
		if _, key, err := follow(at, list, keyURI); err != nil || len(key) != 16 {
			return fmt.Errorf("key of %d bytes, %v", len(key), err)
		}
	}
	_, _, err = follow(at, list, rendition)
	return err
}

func TestSecondOriginHasVideosOfItsOwn(t *testing.T) {
	if testing.Short() {
		t.Skip("starts a cluster")
	}
	t.Parallel()
	const public = `{"public":true}`
	first, c := found(t)
	running, unseen := first.publish(public), first.publish(public)
	join := func(n int, args ...string) (*machine, func()) {
		m := newMachine(t, n)
		return m, m.start(append(first.invite(args...), "--data", m.dir, "--ports", strconv.Itoa(m.base), "--serve")...)
	}
	ready := func(url string) {
		t.Helper()
		harness.Eventually(t, url+" is ready", func(ctx context.Context) error { return get(ctx, c, url+"/readyz") })
	}
	edge, _ := join(1, "--region", "us-east")
	ready(edge.url(1))
	watch := func(video string) error {
		s, err := c.Open(t, edge.url(1), "", video)
		if err == nil {
			err = play(t.Context(), c, s.HLS, false)
		}
		return err
	}
	session, err := c.Open(t, edge.url(1), "", running)
	if err != nil {
		t.Fatal(err)
	}

	// The edge asks origins of its region first, so it prefers the new one.
	second, stop := join(2, "--roles", "origin", "--region", "us-east")
	ready(second.url(0))
	second.commandsGoHere()
	other, late := second.publish(public), second.publish(public)
	harness.Eventually(t, "the edge serves a video of the second origin", func(context.Context) error { return watch(other) })
	if err := play(t.Context(), c, session.HLS, false); err != nil {
		t.Errorf("the session from before the second origin: %v", err)
	}
	if err := watch(unseen); err != nil {
		t.Errorf("a video of the first origin: %v", err)
	}
	for m, videos := range map[*machine][]string{first: {running, unseen}, second: {other, late}} {
		for _, id := range videos {
			m.must("video", "publish", id) // each origin manages all of its videos
		}
	}

	onSecond, err := c.Open(t, edge.url(1), "", other)
	if err != nil {
		t.Fatal(err)
	}
	stop()
	if _, err := c.Open(t, edge.url(1), "", late); err == nil || fault.KindOf(err) != fault.Unavailable {
		t.Errorf("a video of an origin that is away: %v", err)
	}
	if err := play(t.Context(), c, onSecond.HLS, true); err != nil {
		t.Errorf("a session whose origin is away: %v", err)
	}
	if err := watch(unseen); err != nil {
		t.Errorf("a video of the other origin: %v", err)
	}
	second.start("serve", "--config", filepath.Join(second.dir, "streamgate.yaml"))
	harness.Eventually(t, "its videos are back", func(context.Context) error { return watch(late) })
}
