package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func noError(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// playThrough opens a session and decrypts the first rendition.
func playThrough(ctx context.Context, c viewer.Client, edge, token string, video model.VideoID) (harness.Session, error) {
	s, err := c.Open(ctx, edge, token, string(video))
	if err != nil {
		return s, err
	}
	list, err := c.Playlist(ctx, s)
	for _, segment := range list.Segments {
		if err == nil {
			_, err = c.Play(ctx, s, segment)
		}
	}
	return s, err
}

// awaitWarning waits until an edge is ready for viewers, with a warning.
func awaitWarning(t *testing.T, c viewer.Client, edge, code string) {
	t.Helper()
	wait.Eventually(t, edge+" warns "+code, func(ctx context.Context) error {
		text, err := c.Fetch(ctx, edge+"/readyz")
		if err == nil && !strings.Contains(string(text), "soon: "+code) {
			err = fmt.Errorf("/readyz says %q", text)
		}
		return err
	})
}

func TestPagesAndPlaybackOutlastAFrozenOriginForTheGrace(t *testing.T) {
	slow(t)
	ctx, d := t.Context(), harness.Deploy(t)
	origin, err1 := d.Add("origin-1", netlab.Loopback, model.OriginRole)
	patient, err2 := d.Add("edge-1", netlab.Loopback, model.EdgeRole)
	brief, err3 := d.Add("edge-2", netlab.Loopback, model.EdgeRole)
	noError(t, err1, err2, err3)
	brief.Config.Edge.OriginGrace = 4 * time.Second
	noError(t, d.Start(ctx))
	video, err := d.Publish(ctx, harness.TinyFilm(t), "outage", json.RawMessage(`{"public":true}`))
	noError(t, err)

	c, id := d.Viewer(), string(video)
	visit := func(ctx context.Context, edge string) (harness.Session, error) {
		for _, page := range []string{"/watch/" + id, "/embed/" + id, "/embed.js", "/v1/videos/" + id, "/v1/videos/" + id + "/poster.jpg",
			"/oembed?url=" + url.QueryEscape(edge+"/watch/"+id)} {
			if err := c.Served(ctx, edge+page); err != nil {
				return harness.Session{}, fmt.Errorf("%s: %w", page, err)
			}
		}
		return playThrough(ctx, c, edge, "", video)
	}
	var stays, left harness.Session
	wait.Eventually(t, "both edges play", func(ctx context.Context) error {
		stays, err1 = visit(ctx, brief.Base)
		left, err2 = visit(ctx, patient.Base)
		return errors.Join(err1, err2)
	})
	noError(t, c.Close(ctx, left), origin.Freeze())
	defer origin.Thaw()

	for _, file := range []string{"key/0", viewer.Master} {
		wait.Eventually(t, file+" is refused after the grace", func(ctx context.Context) error {
			return c.Refused(ctx, stays.URL(file), http.StatusServiceUnavailable, "unavailable")
		})
	}
	awaitWarning(t, c, patient.Base, "no-origin")
	_, err = visit(ctx, patient.Base)
	noError(t, err, c.Refused(ctx, patient.Base+"/v1/auth/login", http.StatusUnauthorized, "unauthorized"), origin.Thaw())
	wait.Eventually(t, "the session continues", func(ctx context.Context) error { return c.Served(ctx, stays.URL("key/0")) })
}

func TestOneMachineWithAFullDiskPlaysAndCutsOff(t *testing.T) {
	slow(t)
	disk, leave := harness.SmallDisk(t)
	ctx, demo := t.Context(), shared(t) // for its chain and its pass
	d := harness.Deploy(t)
	d.Chains = []conf.Chain{{ID: harness.ChainID, Name: "dev chain", RPC: []string{demo.RPC}, BlockTime: time.Second, Window: 96}}
	n, err := d.Add("all", netlab.Loopback, model.OriginRole, model.WatcherRole, model.EdgeRole)
	noError(t, err)
	n.Config.Node.DataDir = filepath.Join(disk, "data")
	n.Config.Origin.Addr, err = d.Addr(netlab.Loopback)
	d.Origin = "https://" + n.Config.Origin.Addr
	n.Config.Origin.PublicURL = d.Origin
	var gate json.RawMessage
	noError(t, err, d.Start(ctx), demo.Creator(t).Call(ctx, http.MethodGet, "/v1/videos/"+demo.Video+"/gate", nil, &gate))
	video, err := d.Publish(ctx, harness.TinyFilm(t), "full disk", gate)
	noError(t, err)
	c, alice, bob := d.Viewer().Patient(), d.Login(t, n.Base, demo.alice), d.Login(t, n.Base, demo.bob)

	noError(t, leave(n.Config.Node.MinFreeBytes*9/10))
	awaitWarning(t, c, n.Base, "disk-full")
	if err := n.Ready(ctx); err == nil {
		t.Error("the admin port reports a node with a full disk as ready")
	}
	seller, err := playThrough(ctx, c, n.Base, alice, video) // the first viewer: nothing is cached or leased
	noError(t, err)
	demo.transfer(t, demo.alice, demo.bob)
	wait.Eventually(t, "the seller is cut off and the buyer plays", func(ctx context.Context) error {
		_, err := playThrough(ctx, c, n.Base, bob, video)
		return errors.Join(err, c.Refused(ctx, seller.URL("key/0"), http.StatusForbidden, "right-lost"))
	})
	var page struct{ Lines []struct{} }
	noError(t, d.Creator(t).Call(ctx, http.MethodGet, "/v1/audit?action=key.lease", nil, &page))
	if len(page.Lines) == 0 {
		t.Error("the lease was not audited")
	}
}
