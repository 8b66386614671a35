package apimodel

import (
	"fmt"
	"net/http"
	"slices"
)

const (
	// maxVideos keeps the steps on a few videos, so that their histories grow long.
	maxVideos = 6
	// maxSessions limits the cost of comparisons, for each file.
	maxSessions = 4
)

func (g gate) String() string {
	if len(g) == 0 {
		return "public"
	}
	return fmt.Sprint([]string(g))
}

// liveVideos returns the videos that the origin lists.
func (w *world) liveVideos() []*video {
	return filter(w.videos, func(v *video) bool { return !v.deleted && v.replaces == nil })
}

// target returns a video, which usually exists and meets the condition.
func (w *world) target(wanted func(*video) bool) *video {
	all := filter(w.videos, func(v *video) bool { return v.replaces == nil })
	if w.chance(12) {
		return pick(w, all)
	}
	return pick(w, filter(all, func(v *video) bool { return !v.deleted && wanted(v) }))
}

func hasFile(v *video) bool { return v.state == packaged }

func judgeVideo(by *grant, v *video, success int) *verdict {
	return judge(by, videosWrite, success).refuse(!v.visibleTo(by), http.StatusNotFound)
}

// newVideo returns a video, which exists if the verdict allows it.
func (w *world) newVideo(by *grant, want *verdict) *video {
	v := &video{name: w.name("video"), test: by.test, state: created, gate: pick(w, gates)}
	if want.ok() {
		w.videos = append(w.videos, v)
	}
	return v
}

// change returns a step that changes a video, and then waits until the edge knows.
func change(by *grant, v *video, want *verdict, method, suffix string, body any, text string) *step {
	return want.step(func(c *cluster) error {
		if err := c.call(by, want, method+" /v1/videos/"+v.id+suffix, body, nil); err != nil {
			return err
		}
		return c.awaitVideo(v)
	}, "%v %s", by, text)
}

func (w *world) createVideo() *step {
	if len(w.liveVideos()) >= maxVideos-1 { // the last place is for a link
		return nil
	}
	by := w.caller(videosWrite)
	want := judge(by, videosWrite, http.StatusCreated)
	v := w.newVideo(by, want)
	return want.step(func(c *cluster) error {
		var out struct{ ID string }
		err := c.call(by, want, "POST /v1/videos", object{"title": v.name, "gate": v.gate}, &out)
		v.id = out.ID
		return err
	}, "%v creates %s (gate %v)", by, v.name, v.gate)
}

func (w *world) deleteVideo() *step {
	spare := w.chance(90) // videos with a file are expensive
	v := w.target(func(v *video) bool { return !spare || !hasFile(v) })
	if v == nil {
		return nil
	}
	u := v.upload
	s := w.deleteAs(w.caller(videosWrite), v)
	if v.deleted {
		w.reachIf(u != nil, deletedWithUpload)
		return w.whileWritten(u, s)
	}
	return s
}

func (w *world) deleteAs(by *grant, v *video) *step {
	want := judgeVideo(by, v, http.StatusNoContent)
	if want.ok() {
		v.delete()
	}
	return change(by, v, want, "DELETE", "?permanently=true", nil, "deletes "+v.name)
}

func (w *world) replace() *step {
	again := w.chance(15)
	v := w.target(func(v *video) bool { return hasFile(v) && (again || v.replacement == nil || v.replacement.deleted) })
	if v == nil {
		return nil
	}
	by := w.caller(videosWrite)
	want := judgeVideo(by, v, http.StatusCreated).refuse(!hasFile(v), http.StatusConflict)
	next := &video{name: w.name(v.name + "-replacement"), test: v.test, state: created, replaces: v}
	if want.ok() {
		if v.replacement != nil {
			v.replacement.delete()
		}
		v.replacement = next
		w.videos = append(w.videos, next)
	}
	return want.step(func(c *cluster) error {
		var out struct{ Video string }
		err := c.call(by, want, "POST /v1/videos/"+v.id+":replace", nil, &out)
		next.id = out.Video
		return err
	}, "%v begins %s", by, next.name)
}

func (w *world) dropPrevious() *step {
	v := pick(w, filter(w.liveVideos(), func(v *video) bool { return len(v.earlierFiles()) > 0 }))
	watched := func(s *session) bool { return s.video == v && s.file != v.current() && !s.interrupted }
	if v == nil || !slices.ContainsFunc(w.sessions, watched) && w.chance(80) {
		return nil
	}
	by := w.caller(videosWrite)
	want := judgeVideo(by, v, http.StatusOK)
	if want.ok() {
		v.dropFiles(0)
	}
	return change(by, v, want, "POST", ":dropPrevious", nil, "drops the earlier files of "+v.name)
}

func (w *world) publish() *step {
	publish, verb := true, "publish"
	if w.chance(8) {
		publish, verb = false, "unpublish"
	}
	v := w.target(func(v *video) bool { return v.publish != publish && v.state != created })
	if v == nil {
		return nil
	}
	by := w.caller(videosWrite)
	want := judgeVideo(by, v, http.StatusOK)
	if want.ok() {
		v.publish = publish
	}
	return change(by, v, want, "POST", ":"+verb, nil, verb+"es "+v.name)
}

func (w *world) setGate() *step {
	v := w.target(hasFile)
	if v == nil {
		return nil
	}
	by, g := w.caller(videosWrite), pick(w, filter(gates, func(g gate) bool { return len(g) != len(v.gate) }))
	want := judgeVideo(by, v, http.StatusOK)
	if want.ok() {
		v.setGate(g)
	}
	return change(by, v, want, "PUT", "/gate", g, fmt.Sprintf("sets the gate of %s to %v", v.name, g))
}

func (w *world) watch() *step {
	v := w.target((*video).playable)
	if replaced := filter(w.liveVideos(), (*video).admitsOutsiders); len(replaced) > 0 && w.chance(50) {
		v = pick(w, replaced)
	}
	if v == nil || v.playable() && len(filter(w.sessions, func(s *session) bool { return s.file == v.current() && !s.interrupted })) >= maxSessions {
		return nil
	}
	s := &session{name: w.name("session"), viewer: prefer(w, viewers, v.gate.admits), video: v}
	if v.admitsOutsiders() {
		s.viewer = prefer(w, viewers, v.isOutsider)
	}
	want := (&verdict{success: http.StatusCreated}).refuse(!v.playable(), http.StatusNotFound).
		refuse(!v.gate.admits(s.viewer) && s.viewer == anonymous, http.StatusUnauthorized).refuse(!v.gate.admits(s.viewer), http.StatusForbidden)
	if want.ok() {
		w.reachIf(len(v.earlierFiles()) > 0, newcomerAfterReplacement)
		w.reachIf(v.isOutsider(s.viewer), newcomerOutsideOldGate)
		s.file = v.current()
		w.sessions = append(w.sessions, s)
	}
	return want.step(func(c *cluster) error { return c.watch(s, want) }, "%s opens %s on %s", s.viewer, s.name, v.name)
}

// reviewSessions notes which sessions have lost their right in the latest step.
func (w *world) reviewSessions() {
	for _, s := range filter(w.sessions, func(s *session) bool { return !s.interrupted }) {
		s.interrupted = !s.entitled()
		w.reachIf(s.interrupted && s.video.playable(), lostRight)
		w.reachIf(s.interrupted && s.file.dropped, droppedWhileWatched)
		w.reachIf(!s.interrupted && s.file != s.video.current(), finishingEarlierFile)
	}
}
