package apimodel

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strconv"

	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// awaitVideo waits until origin and edge show a video as the model has it, and then compares its sessions.
func (c *cluster) awaitVideo(v *video) error {
	err := c.eventually(v.name+" at the origin", func() error { return c.compareRecord(v) })
	if err == nil {
		err = c.eventually(v.name+" at the edge", func() error { return c.compareFacts(v) })
	}
	errs := []error{err}
	for _, s := range c.world.sessions {
		if s.video == v && s.url != "" {
			errs = append(errs, c.compareSession(s))
		}
	}
	return errors.Join(errs...)
}

// compareRecord compares a video's state and file at the origin, and stores the names of that file.
func (c *cluster) compareRecord(v *video) error {
	var got struct {
		State    state
		Manifest struct {
			Cut        int
			FirstKey   int `json:"first_key_window"`
			Renditions []struct{ Name string }
		}
	}
	want := judgeVideo(c.world.admin, v, http.StatusOK)
	if err := c.call(c.world.admin, want, "GET /v1/videos/"+v.id, nil, &got); err != nil || v.deleted {
		return err
	}
	state := v.state
	if v.playable() {
		state = "published"
	}
	if err := differ("state", got.State, state); err != nil || !hasFile(v) {
		return err
	}
	f := v.current()
	f.rendition, f.key = got.Manifest.Renditions[0].Name, got.Manifest.FirstKey
	return differ("number of the file", max(1, got.Manifest.Cut), f.number)
}

// compareFacts compares what the edge says about a video's gate and length.
func (c *cluster) compareFacts(v *video) error {
	a, err := c.Get(c.ctx, c.edge.Base+"/v1/videos/"+v.id)
	if err == nil {
		err = (&verdict{success: http.StatusOK}).refuse(!v.playable(), http.StatusNotFound).check("facts", a)
	}
	if err != nil || !v.playable() {
		return err
	}
	var got struct {
		Seconds float64 `json:"duration_seconds"`
		Ready   float64 `json:"ready_seconds"`
		Gate    struct{ Rule struct{ Allow []string } }
	}
	if err := json.Unmarshal(a.Body, &got); err != nil {
		return err
	}
	return errors.Join(differ("seconds", int(math.Round(got.Seconds)), v.current().film+1),
		differ("ready_seconds", got.Ready, 0), differ("wallets in the gate", len(got.Gate.Rule.Allow), len(v.gate)))
}

// watch opens a session, and compares what it can read.
func (c *cluster) watch(s *session, want *verdict) error {
	var a viewer.Answer
	err := c.eventually("the edge decides", func() error {
		resp, err := c.Viewer().Do(c.ctx, http.MethodPost, viewer.SessionsURL(c.edge.Base, s.video.id), c.logins[s.viewer], nil)
		if err == nil {
			a, err = viewer.ReadAnswer(resp)
		}
		return errors.Join(err, undecided(a))
	})
	if err == nil {
		err = want.check("opening a session", a)
	}
	if err != nil || !want.ok() {
		return err
	}
	var opened viewer.Session
	if err := json.Unmarshal(a.Body, &opened); err != nil {
		return err
	}
	s.url = opened.URL("")
	return c.compareSession(s)
}

// undecided returns an error if the answer asks the viewer to retry.
func undecided(a viewer.Answer) error {
	if a.Status == http.StatusServiceUnavailable || a.Status == http.StatusTooManyRequests {
		return a.Expect(http.StatusOK)
	}
	return nil
}

// compareSession requests the playlist, segments and key of every file that the session's video ever had.
func (c *cluster) compareSession(s *session) error {
	var errs []error
	for _, f := range s.video.files {
		paths := []string{f.rendition + "/index.m3u8", f.rendition + "/init.mp4", f.rendition + "/0.m4s", "key/" + strconv.Itoa(f.key)}
		if f == s.file {
			paths = append(paths, viewer.Master)
		}
		for _, path := range paths {
			what := fmt.Sprintf("%s, opened on file %d of %s, reads %s of file %d", s.name, s.file.number, s.video.name, path, f.number)
			if err := c.eventually(what, func() error { return c.compareRead(s, f, path) }); err != nil {
				errs = append(errs, err)
				break
			}
		}
	}
	return errors.Join(errs...)
}

func (c *cluster) compareRead(s *session, f *file, path string) error {
	a, err := c.Get(c.ctx, s.url+path)
	if err != nil {
		return err
	}
	refused := &verdict{refusals: []int{http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound}}
	switch {
	case f != s.file && a.Status == http.StatusOK: // a lost right takes a moment to end, but this one never existed
		return fmt.Errorf("%w: %w", wait.ErrPermanent, refused.check("status", a))
	case f != s.file || !s.entitled():
		return refused.check("status", a)
	case s.interrupted && slices.Contains(refused.refusals, a.Status):
		return nil
	case a.Status == http.StatusOK && path == viewer.Master && !bytes.Contains(a.Body, []byte(f.rendition+"/index.m3u8")):
		return fmt.Errorf("%w: it lists %v", wait.ErrPermanent, viewer.URIs(a.Body))
	}
	return (&verdict{success: http.StatusOK}).check("status", a)
}

// compareVideos compares every video that ever existed, and the lists of the team and of test keys.
func (c *cluster) compareVideos() error {
	var errs []error
	for _, v := range c.world.videos {
		errs = append(errs, c.awaitVideo(v))
	}
	for _, by := range filter(c.world.open(adminToken, apiKey), func(g *grant) bool { return g.kind == adminToken || (g.test && g.may(videosRead)) }) {
		var got, want []string
		items, err := c.list(by, "videos", "")
		for _, i := range items {
			got = append(got, i.ID)
		}
		for _, v := range c.world.liveVideos() {
			if v.visibleTo(by) {
				want = append(want, v.id)
			}
		}
		errs = append(errs, err, differSets("videos listed for "+by.name, got, want))
	}
	return errors.Join(errs...)
}
