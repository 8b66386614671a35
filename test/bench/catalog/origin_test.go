package catalog

import (
	"bytes"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// startWithin limits the start of an origin with a large catalog.
const startWithin = 5 * time.Minute

// site is a deployment with one origin, which runs on each database in turn.
type site struct {
	*harness.Deployment
	origin *harness.Node
	master []byte
	edge   *http.Client // with the certificate of an edge
}

func newSite(b testing.TB) *site {
	b.Helper()
	s := &site{Deployment: harness.Deploy(b)}
	var err error
	s.origin, err = s.Add("origin-1", netlab.Loopback, model.OriginRole)
	must(b, err)
	text, err := os.ReadFile(s.origin.Config.Origin.MasterKeyFile)
	must(b, err)
	s.master, err = hex.DecodeString(strings.TrimSpace(string(text)))
	must(b, err)
	files, err := s.Authority.Node("edge-1", []model.Role{model.EdgeRole})
	must(b, err)
	certs, err := tlsutil.Load(files)
	must(b, err)
	s.edge = &http.Client{Transport: &http.Transport{TLSClientConfig: certs.ClientOf(model.OriginRole), ForceAttemptHTTP2: true}}
	b.Cleanup(s.edge.CloseIdleConnections)
	return s
}

// start runs the origin with a data folder, and with a shared database unless that is empty. It returns how long the
// origin took to list a video.
func (s *site) start(b *testing.B, folder, database string) (took time.Duration, creator *client.Client) {
	b.Helper()
	c := &s.origin.Config
	c.Node.DataDir = s.Path(folder)
	if database != "" {
		c.Origin.DatabaseFile, c.Origin.Content.URL = s.Path("database"), s.Path("content")
		if err := os.WriteFile(c.Origin.DatabaseFile, []byte(database), 0o600); err != nil {
			b.Fatal(err)
		}
	}
	creator = s.Creator(b)
	began := time.Now()
	if err := s.Launch(s.origin); err != nil {
		b.Fatal(err)
	}
	err := wait.Within(b.Context(), startWithin, "the origin lists a video", func(ctx context.Context) error {
		var page struct{ Videos []model.Video }
		err := errors.Join(s.origin.Crashed(), creator.Call(ctx, "GET", "/v1/videos?page_size=1", nil, &page))
		if err == nil && len(page.Videos) != 1 {
			err = fmt.Errorf("%d videos", len(page.Videos))
		}
		return err
	})
	if err != nil {
		b.Fatal(err)
	}
	return time.Since(began), creator
}

// key asks for a content key as an edge does.
func (s *site) key(ctx context.Context, video model.VideoID) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, "https://"+s.origin.Config.Cluster.PeerAddr+"/keys/"+string(video)+"/0", bytes.NewReader([]byte(`{"session":"benchmark"}`)))
	if err != nil {
		return err
	}
	resp, err := s.edge.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	var body bytes.Buffer
	if _, err := body.ReadFrom(resp.Body); err != nil || resp.StatusCode != http.StatusOK || body.Len() != 16 {
		return fmt.Errorf("key of %s: status %d, %.200s, %w", video, resp.StatusCode, body.Bytes(), err)
	}
	return nil
}
