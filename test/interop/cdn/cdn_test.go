package cdn

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/ports"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestGatedVideoPlaysThroughNginx(t *testing.T) {
	tier.Slow(t)
	ctx, addr, film := t.Context(), ports.Addr(t), harness.Film(t, "160x90", 8)
	cdn := "https://" + addr
	t.Setenv("STREAMGATE_EDGE_SEGMENT_URL", cdn) // the nodes inherit it
	t.Setenv("STREAMGATE_EDGE_SESSION_TTL", "8s")
	demo := harness.Patient{Cluster: harness.Demo(t, film)}
	accessLog := startNginx(t, demo.Cluster, addr)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	alice, bob := demo.Wallet(t, "alice"), demo.Wallet(t, "bob")
	seller := demo.Watch(t, demo.Edges[0], alice)
	demo.Events(t, seller) // an open event stream counts as use, so the session is renewed
	first, err := demo.Viewer().Info(ctx, seller)
	must(err)
	must(demo.Served(ctx, seller.HLS))
	renditions, err := demo.Viewer().Renditions(ctx, seller)
	must(err)
	playlist, err := demo.Viewer().Fetch(ctx, seller.URL(renditions[0]))
	must(err)
	segments := viewer.URIs(playlist)
	want, err := frames(ctx, "-i", film)
	if err != nil || want == 0 || len(segments) < 2 {
		t.Fatalf("%d frames in %d segments: %v", want, len(segments), err)
	}
	play := func(s harness.Session) (int, error) {
		return frames(ctx, "-ca_file", demo.CA, "-i", s.URL(renditions[0]))
	}
	// watch plays the whole video, and waits until nginx has logged each segment with a cache status.
	watch := func(s harness.Session, status string) (log string) {
		t.Helper()
		must(os.Truncate(accessLog, 0))
		if got, err := play(s); got != want || err != nil {
			t.Fatalf("%d of %d frames: %v", got, want, err)
		}
		wait.Eventually(t, "nginx logs each segment", func(context.Context) error {
			b, err := os.ReadFile(accessLog)
			log = string(b)
			for _, url := range segments {
				if !strings.Contains(log, status+" "+strings.TrimPrefix(url, cdn)+"\n") {
					return fmt.Errorf("no %s for %s in:\n%s", status, url, log)
				}
			}
			return err
		})
		return log
	}
	watch(seller, "MISS")

	// A renewal changes no URL at the CDN, and the first address still gets keys.
	wait.Until(t, "the first ticket has expired", func() bool { return time.Now().After(first.ExpiresAt) })
	if renewed, err := demo.Viewer().Info(ctx, seller); err != nil || !renewed.ExpiresAt.After(first.ExpiresAt) {
		t.Fatalf("the session was not renewed: it is %s until %s: %v", renewed.State, renewed.ExpiresAt, err)
	}
	if again, err := demo.Viewer().Fetch(ctx, seller.URL(renditions[0])); err != nil || string(again) != string(playlist) {
		t.Errorf("the playlist after a renewal: %v\n%s\nwant:\n%s", err, again, playlist)
	}
	watch(seller, "HIT")

	// After a sale, the seller gets ciphertext but no picture. The buyer costs the edges no segment.
	demo.Transfer(t, alice, bob)
	wait.Eventually(t, "the seller gets no key", func(ctx context.Context) error {
		return demo.Refused(ctx, seller.URL("key/1"), http.StatusForbidden, "right-lost")
	})
	must(demo.Refused(ctx, seller.URL("key/0"), http.StatusForbidden, "right-lost"))
	if got, err := play(seller); got != 0 || err == nil {
		t.Errorf("the seller decoded %d frames: %v", got, err)
	}
	ciphertext, err := demo.Viewer().Fetch(ctx, segments[0])
	if err != nil || strings.Contains(string(ciphertext[:64]), "moof") || strings.Contains(string(ciphertext[:64]), "styp") {
		t.Errorf("the CDN has no ciphertext: %v", err)
	}
	var buyer harness.Session
	wait.Eventually(t, "the buyer may watch", func(ctx context.Context) (err error) {
		buyer, err = demo.Viewer().Watch(ctx, demo.Edges[0], bob, demo.Video)
		return err
	})
	demo.Events(t, buyer)
	must(demo.Served(ctx, buyer.HLS))
	if log := watch(buyer, "HIT"); strings.Contains(log, "MISS") {
		t.Errorf("the second viewer missed the cache:\n%s", log)
	}

	init, err := demo.Viewer().Get(ctx, buyer.URL(path.Dir(renditions[0])+"/init.mp4"))
	must(err)
	video, folder := cdn+"/segments/"+demo.Video, segments[0][:strings.LastIndex(segments[0], "/")+1]
	for _, url := range []string{video + "/key/0", video + "/poster.jpg", video + "/" + renditions[0], folder + "init.mp4",
		folder + strings.Trim(init.Header.Get("Etag"), `"`) + ".m4s"} {
		must(demo.Refused(ctx, url, http.StatusNotFound, "not-found"))
	}

	// Unpublishing ends the pulls, but recalls nothing.
	pull := demo.Edges[0] + strings.TrimPrefix(segments[0], cdn)
	must(demo.Served(ctx, pull))
	must(demo.Creator(t).Call(ctx, http.MethodPost, "/v1/videos/"+demo.Video+":unpublish", nil, nil))
	wait.Eventually(t, "the edge refuses the pull", func(ctx context.Context) error {
		return demo.Refused(ctx, pull, http.StatusNotFound, "not-found")
	})
	must(demo.Served(ctx, segments[0]))
}

// frames returns how many video frames ffmpeg decodes from an input.
func frames(ctx context.Context, input ...string) (int, error) {
	args := append(append([]string{"-nostdin", "-v", "error", "-xerror"}, input...), "-map", "0:v:0", "-f", "framecrc", "-")
	out, _, err := harness.Program{Path: "ffmpeg"}.Run(ctx, args...)
	return strings.Count(out, "\n0,"), err
}
