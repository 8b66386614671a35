// Package ipv6 runs an origin and an edge that have no IPv4 address.
package ipv6

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestVideoIsPublishedAndWatchedOverIPv6Alone(t *testing.T) {
	tier.Slow(t)
	host := netlab.Host{Addr: "::1"}
	l, err := net.Listen("tcp", net.JoinHostPort(host.Addr, "0"))
	if err != nil {
		t.Skip("IPv6 is not available:", err)
	}
	defer l.Close()
	d := harness.Deploy(t)
	_, originErr := d.Add("origin-1", host, model.OriginRole)
	edge, edgeErr := d.Add("edge-1", host, model.EdgeRole)
	if err := errors.Join(originErr, edgeErr); err != nil {
		t.Fatal(err)
	}
	if err := d.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	studio := d.Creator(t)
	wait.Eventually(t, "the origin knows the edge", func(ctx context.Context) error {
		var seen json.RawMessage
		if err := studio.Call(ctx, "GET", "/v1/nodes", nil, &seen); err != nil || !strings.Contains(string(seen), edge.Base) {
			return fmt.Errorf("%s, %w", seen, err)
		}
		return nil
	})

	if err := os.WriteFile(d.Path("gate.json"), []byte(`{"public":true}`), 0o600); err != nil {
		t.Fatal(err)
	}
	var video struct{ Video string }
	if err := d.CLI().JSON(t.Context(), &video, "video", "upload", harness.TinyFilm(t), "--gate", d.Path("gate.json"), "--wait", "--json"); err != nil || video.Video == "" {
		t.Fatalf("uploaded %+v, %v", video, err)
	}
	if err := d.CLI().JSON(t.Context(), nil, "video", "publish", video.Video, "--json"); err != nil {
		t.Fatal(err)
	}
	wait.Eventually(t, "the edge serves the video", func(ctx context.Context) error {
		s, err := d.Viewer().Open(ctx, edge.Base, "", video.Video)
		if err != nil {
			return err
		}
		if !strings.HasPrefix(s.HLS, edge.Base+"/play/") {
			return fmt.Errorf("the playlist's URL is %q", s.HLS)
		}
		_, complaints, err := harness.Program{Path: "ffmpeg"}.Run(ctx, "-v", "error", "-ca_file", d.CA, "-i", s.HLS, "-f", "null", "-")
		if err == nil && complaints != "" {
			err = fmt.Errorf("ffmpeg: %s", complaints)
		}
		return err
	})
}
