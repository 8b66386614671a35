package apimodel

import (
	"errors"
	"net/http"
)

// isSpentLink reports whether the grant is an upload link whose video has a file or was deleted. The origin may
// still list such a link.
func (g *grant) isSpentLink() bool {
	return g.kind == uploadLink && (g.video.deleted || g.video.state == packaged || g.video.state == failed)
}

// judgeUpload is judge for a tus request.
func judgeUpload(by *grant, success int) *verdict {
	if by.kind == uploadLink {
		return (&verdict{success: success}).refuse(by.ended, http.StatusUnauthorized)
	}
	return judge(by, videosWrite, success)
}

// sender returns a caller for a request about an upload, which is usually its sender.
func (w *world) sender(u *upload) *grant {
	switch {
	case w.chance(8):
		return pick(w, w.all(adminToken, studioSession, apiKey, uploadLink))
	case u.by.kind == uploadLink || u.by.may(videosWrite):
		return u.by
	}
	return w.caller(videosWrite)
}

// whileWritten sometimes makes a step that ends an upload run while a request is writing to it.
func (w *world) whileWritten(u *upload, s *step) *step {
	if u == nil || u.sent == parts || !judgeUpload(u.by, 0).ok() || !w.chance(35) {
		return s
	}
	w.reach(endedWhileWritten)
	run := s.run
	s.text += ", while " + u.name + " is being written"
	s.run = func(c *cluster) error { return c.whileWriting(u, func() error { return run(c) }) }
	return s
}

func (w *world) createUploadLink() *step {
	if len(w.liveVideos()) >= maxVideos {
		return nil
	}
	by := w.caller(videosWrite)
	want := judge(by, videosWrite, http.StatusCreated)
	v := w.newVideo(by, want)
	g := &grant{kind: uploadLink, name: w.name("link"), needs: videosWrite, video: v}
	body := object{"title": v.name, "gate": v.gate}
	return w.create(by, want, g, pick(w, lifetimes), "/v1/upload_links", body, v.name+", gate "+v.gate.String())
}

func (w *world) createUpload() *step {
	takesFile := func(v *video) bool { return !v.deleted && v.state != packaged }
	by, v := w.caller(videosWrite), prefer(w, w.videos, takesFile)
	if link := prefer(w, w.all(uploadLink), func(g *grant) bool { return !g.ended && !g.isSpentLink() }); link != nil && w.chance(45) {
		by, v = link, link.video
	}
	if v == nil {
		return nil
	}
	want := judgeUpload(by, http.StatusCreated).refuse(v.state == packaged, http.StatusConflict)
	if by.kind == uploadLink {
		want.refuse(v.deleted, http.StatusNotFound).refuse(v.state == failed || v.upload != nil && v.upload.by != by, http.StatusConflict)
	} else {
		want.refuse(!v.visibleTo(by), http.StatusNotFound)
	}
	u, content := &upload{name: w.name("upload"), video: v, by: by}, "a film"
	if w.chance(15) {
		u.film, content = junk, "junk"
	} else if v.replaces != nil {
		u.film = 1 - v.replaces.current().film // by its length, the driver sees that the edge has the new file
	}
	s := want.step(func(c *cluster) error { return c.createUpload(u, want) }, "%v creates %s (%s for %s)", by, u.name, content, v.name)
	if !want.ok() {
		return s
	}
	earlier := v.upload
	if earlier != nil {
		w.reachIf(earlier.by == by && by.kind == uploadLink, linkSupersedes)
		earlier.superseded = true
		s.text += ", which ends " + earlier.name
	}
	v.upload, v.state = u, uploading
	w.uploads = append(w.uploads, u)
	return w.whileWritten(earlier, s)
}

// unfinished returns an upload that was never completed. Usually it still exists and meets the condition.
func (w *world) unfinished(wanted func(*upload) bool) *upload {
	all := filter(w.uploads, func(u *upload) bool { return u.sent < parts })
	if w.chance(15) {
		return prefer(w, all, func(u *upload) bool { return u.superseded && !u.video.deleted })
	}
	return pick(w, filter(all, func(u *upload) bool { return u.exists() && wanted(u) }))
}

// send applies a PATCH that brings an upload to a number of parts.
func (w *world) send(by *grant, u *upload, until int, verb string) (*step, *verdict) {
	from := u.sent
	want := judgeUpload(by, http.StatusNoContent).refuse(!u.exists() || !u.sentBy(by), http.StatusNotFound)
	w.reachIf(u.superseded && u.sentBy(by) && judgeUpload(by, 0).ok(), supersededContinues)
	if want.ok() {
		u.sent = until
	}
	return want.step(func(c *cluster) error { return c.send(by, u, from, until, want) }, "%v %s %s of %s", by, verb, u.name, u.video.name), want
}

func (w *world) continueUpload() *step {
	u := w.unfinished(func(*upload) bool { return true })
	if u == nil || u.sent == parts-1 {
		return nil
	}
	s, _ := w.send(w.sender(u), u, u.sent+1, "continues")
	return s
}

// finishUpload sends the rest of a file, and waits until it is transcoded. Sometimes the origin is killed or the
// video deleted first.
func (w *world) finishUpload() *step {
	// Transcoding is slow, so it is saved for replacements as long as two videos have a file.
	enough := len(filter(w.liveVideos(), func(v *video) bool { return v.state == packaged })) >= 2
	u := w.unfinished(func(u *upload) bool { return !enough || u.video.replaces != nil || u.film == junk })
	if u == nil || u.exists() && u.film != junk && !w.afford(transcoding) {
		return nil
	}
	s, want := w.send(w.sender(u), u, parts, "finishes")
	if !want.ok() {
		return s
	}
	v, send := u.video, s.run
	if w.chance(10) {
		erase := w.deleteAs(w.admin, v)
		s.text += "; at once " + erase.text
		s.run = func(c *cluster) error { return errors.Join(send(c), erase.run(c)) }
		return s
	}
	crash := w.chance(30) && w.afford(killWhileTranscoding)
	if crash {
		w.reach(killedWhileTranscoding)
		s.text += "; at once the origin is killed and restarts"
	}
	got := v.transcode()
	w.reachIf(got == nil, transcodingFails)
	s.compareAll = crash
	s.run = func(c *cluster) error {
		if err := send(c); err != nil {
			return err
		}
		if crash {
			if err := c.crash(c.origin); err != nil {
				return err
			}
		}
		if got == nil {
			return c.awaitVideo(v)
		}
		return c.awaitVideo(got)
	}
	return s
}

func (w *world) abandonUpload() *step {
	u := prefer(w, w.uploads, (*upload).exists)
	if w.chance(50) {
		u = w.unfinished(func(u *upload) bool { return u.by.kind == uploadLink || u.by.test })
	}
	if u == nil {
		return nil
	}
	by := w.sender(u)
	if w.chance(75) {
		by = w.caller(videosWrite)
	}
	inTeam := !by.test && by.kind != uploadLink
	want := judgeUpload(by, http.StatusNoContent).refuse(!u.exists() || !inTeam && !u.sentBy(by), http.StatusNotFound)
	want.refuse(want.ok() && u.sent == parts, http.StatusConflict)
	if want.ok() {
		w.reachIf(!u.sentBy(by), teamDeletesUpload)
		u.video.dropUpload()
	}
	return want.step(func(c *cluster) error {
		_, err := c.tus(by, want, "DELETE /v1/uploads/"+u.id, tusHeader(), nil)
		return err
	}, "%v deletes %s of %s", by, u.name, u.video.name)
}
