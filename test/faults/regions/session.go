package main

import (
	"bytes"
	"context"
	"crypto/aes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/test/harness"
)

// open follows the watch link, opens a session, and reads the playlists.
func (v *viewer) open(ctx context.Context) error {
	v.edge, v.others = shared, nil
	page, err := v.do(ctx, http.MethodGet, "/watch/"+v.video, "", nil, deadAfter)
	if err != nil {
		return err
	}
	v.edge = page.edge // another one can be better for this viewer
	token := ""
	if v.login != nil {
		var err error
		if token, err = v.login(ctx, v); err != nil {
			return fmt.Errorf("login: %w", err)
		}
	}
	var s harness.Session
	if err := v.call(ctx, "/v1/videos/"+v.video+"/sessions", token, nil, &s); err != nil {
		return fmt.Errorf("session: %w", err)
	}
	u, err := url.Parse(s.HLS)
	if err != nil {
		return err
	}
	v.edge, v.others, v.play = "https://"+u.Host, s.Edges, strings.TrimSuffix(u.Path, "master.m3u8")
	v.keys = map[string][aes.BlockSize]byte{}
	master, err := v.get(ctx, "master.m3u8", deadAfter)
	if err != nil {
		return err
	}
	path := playlistPath.FindString(string(master.body))
	if path == "" {
		return fmt.Errorf("no playlist in %s", master.body)
	}
	list, err := v.get(ctx, path, deadAfter)
	if err != nil {
		return err
	}
	v.segments = parse(strings.TrimSuffix(path, "index.m3u8"), string(list.body))
	v.mu.Lock()
	defer v.mu.Unlock()
	v.tally.sessions++
	return nil
}

var (
	playlistPath = regexp.MustCompile(`(?m)^[^#\s]+/index\.m3u8$`)
	keyPath      = regexp.MustCompile(`URI="\.\./(key/\d+)"`)
)

// parse reads the segments of a playlist.
func parse(folder, list string) (out []segment) {
	s := segment{}
	for line := range strings.Lines(list) {
		line = strings.TrimSpace(line)
		if m := keyPath.FindStringSubmatch(line); m != nil {
			s.key = m[1]
		} else if d, ok := strings.CutPrefix(line, "#EXTINF:"); ok {
			seconds, _ := strconv.ParseFloat(strings.TrimSuffix(d, ","), 64) // 0 ends the test at once
			s.duration = time.Duration(seconds * float64(time.Second))
		} else if line != "" && line[0] != '#' {
			s.path, s.number = folder+line, len(out)
			out = append(out, s)
		}
	}
	return out
}

// reply is a successful response.
type reply struct {
	body   []byte
	edge   string // base URL that it came from, after redirects
	region string // of that edge
}

// get downloads a file of the session.
func (v *viewer) get(ctx context.Context, file string, within time.Duration) (reply, error) {
	return v.do(ctx, http.MethodGet, v.play+file, "", nil, within)
}

// call sends JSON to the edge.
func (v *viewer) call(ctx context.Context, path, token string, in, out any) error {
	body := []byte{}
	if in != nil {
		var err error
		if body, err = json.Marshal(in); err != nil {
			return err
		}
	}
	r, err := v.do(ctx, http.MethodPost, path, token, body, 2*deadAfter)
	if err != nil {
		return err
	}
	return json.Unmarshal(r.body, out)
}

func (v *viewer) do(ctx context.Context, method, path, token string, in []byte, within time.Duration) (reply, error) {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, method, v.edge+path, bytes.NewReader(in))
	if err != nil {
		return reply{}, err
	}
	if len(in) > 0 {
		req.Header.Set("Content-Type", "application/json")
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	resp, err := v.browser.http.Do(req)
	if err != nil {
		return reply{}, err
	}
	defer resp.Body.Close()
	u := resp.Request.URL
	r := reply{edge: "https://" + u.Host, region: v.browser.server(u.Hostname())}
	if r.body, err = io.ReadAll(io.LimitReader(resp.Body, bodyBytes)); err != nil {
		return r, err
	}
	switch resp.StatusCode {
	case http.StatusOK, http.StatusCreated:
		return r, nil
	case http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound:
		err = errNoSession
	default:
		err = errors.New("refused")
	}
	return r, fmt.Errorf("%s %s from %s: %w: status %d: %.300s", method, u.Path[strings.LastIndex(u.Path, "/")+1:], r.region, err, resp.StatusCode, r.body)
}
