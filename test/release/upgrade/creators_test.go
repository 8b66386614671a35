package upgrade

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/test/harness"
)

const (
	// creatorPause is the time between two calls of a creator, who gives up a call after creatorPatience.
	creatorPause, creatorPatience = 20 * time.Millisecond, 3 * time.Second
	// pieces is into how many parts a film is uploaded.
	pieces = 2000
)

// creators work all the time, and remember what was acknowledged.
type creators struct {
	*site
	leave  func()
	series []string // titles
	film   []byte
	path   string // of its upload
	video  string
	offset int // that was acknowledged
}

// creators lets them work until check is called.
func (s *site) creators(t *testing.T) *creators {
	t.Helper()
	film, err := os.ReadFile(harness.Film(t, "320x180", 12))
	must(t, err)
	c := &creators{site: s, film: film, path: "/v1/uploads"}
	_, created, err := c.ask(t.Context(), http.MethodPost, nil)
	must(t, err)
	c.path, c.video = created.Get("Location"), created.Get(client.VideoHeader)

	ctx, stop := context.WithCancel(t.Context())
	var all sync.WaitGroup
	api := s.Creator(t)
	all.Go(func() {
		for n := 1; ctx.Err() == nil; n++ {
			title := fmt.Sprint("series ", n)
			if c.within(ctx, func(ctx context.Context) error {
				return api.Call(ctx, http.MethodPost, "/v1/series", map[string]string{"title": title}, nil)
			}) == nil {
				c.series = append(c.series, title)
			}
		}
	})
	all.Go(func() {
		for ctx.Err() == nil {
			if err := c.within(ctx, c.send); err != nil {
				_ = c.within(ctx, func(ctx context.Context) error { return c.resume(ctx, t) }) // or the next time
			}
		}
	})
	c.leave = func() { stop(); all.Wait() }
	t.Cleanup(c.leave)
	return c
}

func (c *creators) within(ctx context.Context, do func(context.Context) error) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(creatorPause):
	}
	ctx, cancel := context.WithTimeout(ctx, creatorPatience)
	defer cancel()
	return do(ctx)
}

// send sends the next piece of the film, but never the last one.
func (c *creators) send(ctx context.Context) error {
	n := min(len(c.film)/pieces+1, len(c.film)-1-c.offset)
	if n <= 0 {
		return nil
	}
	status, _, err := c.ask(ctx, http.MethodPatch, c.film[c.offset:c.offset+n])
	if err == nil && status != http.StatusNoContent {
		err = fmt.Errorf("status %d", status)
	}
	if err == nil {
		c.offset += n
	}
	return err
}

// resume asks where the upload goes on after a failure.
func (c *creators) resume(ctx context.Context, t *testing.T) error {
	status, h, err := c.ask(ctx, http.MethodHead, nil)
	if err != nil || status >= http.StatusInternalServerError {
		return fmt.Errorf("status %d, %w", status, err)
	}
	offset, err := strconv.Atoi(h.Get("Upload-Offset"))
	if err != nil || offset < c.offset {
		t.Errorf("%d bytes were acknowledged, now the offset is %q (status %d)", c.offset, h.Get("Upload-Offset"), status)
		return err
	}
	c.offset = offset
	return nil
}

func (c *creators) ask(ctx context.Context, method string, body []byte) (int, http.Header, error) {
	path := c.path
	if path[0] == '/' {
		path = c.Origin + path
	}
	req, err := http.NewRequestWithContext(ctx, method, path, bytes.NewReader(body))
	if err != nil {
		return 0, nil, err
	}
	for name, value := range map[string]string{"Authorization": "Bearer " + c.AdminToken, "Tus-Resumable": "1.0.0",
		"Content-Type": "application/offset+octet-stream", "Upload-Offset": strconv.Itoa(c.offset)} {
		req.Header.Set(name, value)
	}
	if method == http.MethodPost {
		req.Header.Set("Upload-Length", strconv.Itoa(len(c.film)))
	}
	resp, err := c.HTTP().Do(req)
	if err != nil {
		return 0, nil, err
	}
	a, err := harness.ReadAnswer(resp)
	return a.Status, a.Header, err
}

// check ends the work, and fails if anything that was acknowledged is missing.
func (c *creators) check(t *testing.T) {
	t.Helper()
	c.leave()
	there, token := map[string]bool{}, ""
	for {
		var page struct {
			Series []struct{ Title string }
			Next   string `json:"next_page_token"`
		}
		must(t, c.Creator(t).Call(t.Context(), http.MethodGet, "/v1/series?page_token="+url.QueryEscape(token), nil, &page))
		for _, one := range page.Series {
			there[one.Title] = true
		}
		if token = page.Next; token == "" {
			break
		}
	}
	for _, title := range c.series {
		if !there[title] {
			t.Errorf("%s was acknowledged, and is lost", title)
		}
	}
	must(t, c.resume(t.Context(), t))
	t.Logf("%d series and %d bytes of an upload were acknowledged", len(c.series), c.offset)

	_, _, err := c.ask(t.Context(), http.MethodPatch, c.film[c.offset:])
	must(t, err)
	c.AwaitAV1(t, c.video, "") // it is packaged
}
