package origins

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/storage/objects"
)

// pulse creates one series after another, through the origins in turn. So it shows when creators can go on, and
// whether an acknowledged write is lost.
type pulse struct {
	*site
	mu    sync.Mutex // guards the rest
	acked []string   // titles
	good  []answered // without a failure in between
	last  error
}

// answered is when a call began and ended.
type answered struct{ from, to time.Time }

const (
	pulseEvery  = 150 * time.Millisecond
	pulseWithin = 3 * time.Second
	// steady is how many calls in a row must succeed: one through each origin.
	steady = origins
)

func (p *pulse) run(ctx context.Context) {
	c := p.Creator(p.t)
	for n := 1; ctx.Err() == nil; n++ {
		title, from := fmt.Sprint("series ", n), time.Now()
		within, cancel := context.WithTimeout(ctx, pulseWithin)
		err := c.Call(within, "POST", "/v1/series", map[string]string{"title": title}, nil)
		cancel()
		c.CloseIdle() // the next call goes to another origin
		p.mu.Lock()
		if err == nil {
			p.acked = append(p.acked, title)
			p.good = append(p.good, answered{from, time.Now()})
		} else {
			p.good, p.last = nil, err
		}
		p.mu.Unlock()
		pause(ctx, pulseEvery)
	}
}

// goesOn returns when creators were first answered after a time, by each origin.
func (p *pulse) goesOn(since time.Time, limit time.Duration) (time.Duration, error) {
	for {
		p.mu.Lock()
		for i, a := range p.good {
			if a.from.After(since) && len(p.good)-i >= steady {
				p.mu.Unlock()
				return a.to.Sub(since), nil
			}
		}
		last := p.last
		p.mu.Unlock()
		if time.Since(since) > limit {
			return 0, fmt.Errorf("not after %v: %w", limit, last)
		}
		time.Sleep(50 * time.Millisecond)
	}
}

// check reports acknowledged series that are missing.
func (p *pulse) check(ctx context.Context) error {
	c, there, token := p.Creator(p.t), map[string]bool{}, ""
	for {
		var page struct {
			Series []struct{ Title string }
			Next   string `json:"next_page_token"`
		}
		if err := c.Call(ctx, "GET", "/v1/series?page_token="+url.QueryEscape(token), nil, &page); err != nil {
			return err
		}
		for _, one := range page.Series {
			there[one.Title] = true
		}
		if token = page.Next; token == "" {
			break
		}
	}
	for _, title := range p.acked {
		if !there[title] {
			return fmt.Errorf("%s was acknowledged and is lost; %d of %d are there", title, len(there), len(p.acked))
		}
	}
	p.t.Logf("all %d acknowledged series are there", len(p.acked))
	return nil
}

// drip sends a large file in small pieces. It never ends, so that its bytes can be compared in the bucket.
type drip struct {
	*site
	http  *http.Client
	data  []byte // is sent again and again
	path  string
	acked int64
}

const dripBytes = 4 << 30

func newDrip(s *site, random *rand.Rand) *drip {
	d := &drip{site: s, http: s.client().HTTP, data: make([]byte, 5_000_011)}
	for i := range d.data {
		d.data[i] = byte(random.Uint32())
	}
	return d
}

// from returns up to n bytes of the file at an offset.
func (d *drip) from(offset int64, n int) []byte {
	at := int(offset % int64(len(d.data)))
	return d.data[at:min(at+n, len(d.data))]
}

func (d *drip) ask(ctx context.Context, method, path string, body []byte, headers ...string) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, method, d.front.url()+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	headers = append(headers, "Authorization", "Bearer "+d.AdminToken, "Tus-Resumable", "1.0.0")
	for i := 0; i < len(headers); i += 2 {
		req.Header.Set(headers[i], headers[i+1])
	}
	resp, err := d.http.Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode >= http.StatusInternalServerError {
		b, _ := io.ReadAll(resp.Body)
		return nil, fmt.Errorf("status %d: %s", resp.StatusCode, b)
	}
	return resp, nil
}

func (d *drip) run(ctx context.Context, random *rand.Rand) {
	for offset := int64(-1); ctx.Err() == nil; pause(ctx, 100*time.Millisecond) {
		switch {
		case d.path == "":
			if resp, err := d.ask(ctx, "POST", "/v1/uploads", nil, "Upload-Length", fmt.Sprint(int64(dripBytes))); err == nil {
				d.path, offset = resp.Header.Get("Location"), 0
			}
		case offset < 0: // after a failure
			resp, err := d.ask(ctx, "HEAD", d.path, nil)
			if err != nil {
				continue
			}
			offset, err = strconv.ParseInt(resp.Header.Get("Upload-Offset"), 10, 64)
			if err != nil || offset < d.acked {
				d.t.Errorf("%d bytes were acknowledged, now %d (%s)", d.acked, offset, resp.Status)
				return
			}
			d.acked = offset
		default:
			piece := d.from(offset, 1+random.IntN(1_000_000))
			resp, err := d.ask(ctx, "PATCH", d.path, piece, "Upload-Offset", fmt.Sprint(offset), "Content-Type", "application/offset+octet-stream")
			if err != nil || resp.StatusCode != http.StatusNoContent {
				offset = -1
				continue
			}
			offset += int64(len(piece))
			d.acked = offset
		}
	}
}

// check compares what the origins have in the bucket.
func (d *drip) check(ctx context.Context) error {
	place, err := objects.Open(objects.Config{URL: d.Nodes[0].Config.Origin.Content.URL, CredentialsFile: d.bucket.Credentials})
	if err != nil {
		return err
	}
	offset := int64(0)
	for o, err := range place.List(ctx, "uploads"+d.path[strings.LastIndexByte(d.path, '/'):]+"/from-", "") {
		if err != nil {
			return err
		}
		from, err := strconv.ParseInt(o.Name[strings.LastIndexByte(o.Name, '-')+1:], 10, 64)
		if err != nil || from > offset {
			return fmt.Errorf("%s begins after %d bytes: %w", o.Name, offset, err)
		}
		got, err := objects.ReadAll(ctx, place, o.Name, 1<<30)
		if err != nil {
			return err
		}
		for at := from; at < from+int64(len(got)); {
			want := d.from(at, len(got)-int(at-from))
			if !bytes.Equal(got[at-from:][:len(want)], want) {
				return fmt.Errorf("%s differs from the file", o.Name)
			}
			at += int64(len(want))
		}
		offset = max(offset, from+int64(len(got)))
	}
	if offset < d.acked {
		return fmt.Errorf("%d bytes were acknowledged, and %d are there", d.acked, offset)
	}
	d.t.Logf("all %d acknowledged bytes of an upload under way are there", d.acked)
	return nil
}
