package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// open follows the watch link, opens a session, and reads the playlists.
func (v *player) open(ctx context.Context) error {
	v.edge, v.others = shared, nil
	page, err := v.download(ctx, shared+"/watch/"+v.video, deadAfter)
	if err != nil {
		return err
	}
	v.edge = page.edge // another one can be better for this viewer
	if v.wallet != nil && v.token == "" {
		if v.token, err = v.client(2*deadAfter).Login(ctx, v.edge, *v.wallet); err != nil {
			return fmt.Errorf("login: %w", refusal(err))
		}
	}
	if v.current, err = v.admitted(ctx); err != nil {
		if viewer.Status(err) == http.StatusUnauthorized {
			v.token = ""
		}
		return fmt.Errorf("session: %w", refusal(err))
	}
	u, err := url.Parse(v.current.HLS)
	if err != nil {
		return err
	}
	v.edge, v.others, v.keys = "https://"+u.Host, v.current.Edges, map[string][]byte{}
	list, err := v.client(deadAfter).Playlist(ctx, v.current)
	if err != nil {
		return refusal(err)
	}
	v.segments = list.Segments
	v.mu.Lock()
	defer v.mu.Unlock()
	v.tally.sessions++
	return nil
}

// admitted opens a session. If the edge takes no new viewers, it tries those that the refusal names, as
// the watch page does.
func (v *player) admitted(ctx context.Context) (viewer.Session, error) {
	c := v.client(2 * deadAfter)
	s, err := c.Open(ctx, v.edge, v.token, v.video)
	var p fault.Problem
	if refused, ok := errors.AsType[*viewer.StatusError](err); !ok || v.insists || json.Unmarshal(refused.Body, &p) != nil {
		return s, err
	}
	for _, edge := range p.Edges {
		if s, err = c.Open(ctx, edge, p.Token, v.video); err == nil {
			break
		}
	}
	return s, err
}

// client returns a client that uses the browser's connections, with a timeout for each request.
func (v *player) client(timeout time.Duration) viewer.Client {
	limited := *v.browser.http
	limited.Timeout = timeout
	return viewer.Client{HTTP: &limited, ChainID: harness.ChainID}
}

// refusal adds errNoSession to a status after which the watch page opens a new session.
func refusal(err error) error {
	switch viewer.Status(err) {
	case http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound:
		return fmt.Errorf("%w: %w", errNoSession, err)
	}
	return err
}

// reply is a successful response.
type reply struct {
	body   []byte
	edge   string // base URL that it came from, after redirects
	region string // of that edge
}

// get downloads a file of the session from the edge in use.
func (v *player) get(ctx context.Context, file string, timeout time.Duration) (reply, error) {
	return v.download(ctx, v.current.At(v.edge).URL(file), timeout)
}

func (v *player) download(ctx context.Context, from string, timeout time.Duration) (reply, error) {
	a, err := v.client(timeout).Get(ctx, from)
	if err != nil {
		return reply{}, err
	}
	u := a.Request.URL
	r := reply{body: a.Body, edge: "https://" + u.Host, region: v.browser.server(u.Hostname())}
	if err := a.Expect(http.StatusOK); err != nil {
		return r, fmt.Errorf("from %s: %w", r.region, refusal(err))
	}
	return r, nil
}
