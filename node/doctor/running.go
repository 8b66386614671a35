package doctor

import (
	"context"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
)

// isRunning reports whether a node with this configuration runs. It then has all its ports, because
// a node that cannot open one ends.
func isRunning(ctx context.Context, c conf.Config) bool {
	ok, body := askNode(ctx, c, "/healthz")
	return ok && string(body) == "ok\n"
}

// askNode returns what the admin port answers at a path, and whether that is a success.
func askNode(ctx context.Context, c conf.Config, path string) (ok bool, body []byte) {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+c.Admin.Addr+path, nil)
	if err != nil {
		return false, nil
	}
	resp, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(req) // without a proxy
	if err != nil {
		return false, nil
	}
	defer resp.Body.Close()

	body, err = io.ReadAll(io.LimitReader(resp.Body, 1<<20))
	return err == nil && resp.StatusCode == http.StatusOK, body
}

// ownPorts corrects the findings about ports that the running node itself uses.
func ownPorts(all []cli.Finding) {
	for i, f := range all {
		if !f.OK && strings.HasSuffix(f.Check, " port") {
			all[i] = good(f.Check, "in use by this node, which is running")
		}
	}
}
