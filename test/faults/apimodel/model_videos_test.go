package apimodel

import "slices"

const (
	// keptFiles is how many earlier files a video keeps.
	keptFiles = 3
	// parts is the number of equal parts in which a file is sent.
	parts = 3
)

// anonymous is a viewer who has not signed in.
const anonymous = "anonymous"

var viewers = []string{anonymous, "alice", "bob"}

// gate is the list of viewers who may watch. An empty one is public.
type gate []string

// gates have different lengths, because that is all an edge shows of an allow list.
var gates = []gate{{}, {"alice"}, {"alice", "bob"}}

func (g gate) admits(viewer string) bool { return len(g) == 0 || slices.Contains(g, viewer) }

// state is a state in which a video stays until the next step.
type state string

const (
	created   state = "created"
	uploading state = "uploading"
	failed    state = "failed"
	packaged  state = "packaged"
)

// video is a video, or the record to which its replacement is uploaded.
type video struct {
	name        string
	test        bool // made with a test key
	deleted     bool
	state       state
	upload      *upload // the only one that it may have
	gate        gate
	nextGate    *gate // of a replacement: a wider gate that takes effect with its file
	publish     bool
	files       []*file // all that it ever had, the current one last
	replacement *video
	replaces    *video

	id string // for the driver only
}

// upload is a tus upload.
type upload struct {
	name       string
	video      *video
	by         *grant
	film       int // index into the driver's films; junk is not a video
	sent       int // parts
	superseded bool

	id string // for the driver only
}

// junk is the film that the origin cannot transcode. Films 0 and 1 differ in length.
const junk = 2

// file is a packaged file of a video.
type file struct {
	number  int // from 1
	film    int
	gate    gate // the video's gate when this file was replaced
	dropped bool

	// For the driver only.
	rendition string
	key       int
}

// session is a viewer's session at the edge.
type session struct {
	name, viewer string
	video        *video
	file         *file // the only one that it may read
	// interrupted is true once the session has lost its right. The edge may end it then, and the player opens another.
	interrupted bool

	url string // of the session's folder, for the driver only
}

func (v *video) current() *file { return v.files[len(v.files)-1] }

// earlierFiles returns the replaced files that the video still keeps.
func (v *video) earlierFiles() []*file {
	return filter(v.files, func(f *file) bool { return !f.dropped && f != v.current() })
}

// isOutsider reports whether the gate admits a viewer whom that of an earlier file refused.
func (v *video) isOutsider(viewer string) bool {
	return v.gate.admits(viewer) && slices.ContainsFunc(v.earlierFiles(), func(f *file) bool { return !f.gate.admits(viewer) })
}

func (v *video) admitsOutsiders() bool { return slices.ContainsFunc(viewers, v.isOutsider) }

func (v *video) playable() bool { return !v.deleted && v.publish && v.state == packaged }

// visibleTo reports whether the video exists for a caller.
func (v *video) visibleTo(caller *grant) bool { return !v.deleted && (v.test || !caller.test) }

func (v *video) dropUpload() { v.upload, v.state = nil, created }

func (v *video) delete() {
	v.deleted, v.upload = true, nil
	if v.replacement != nil {
		v.replacement.delete()
	}
}

// setGate narrows a gate at once. During a replacement, a wider one waits for the new file.
func (v *video) setGate(g gate) {
	isBeingReplaced := v.replacement != nil && !v.replacement.deleted
	isWider := slices.ContainsFunc(viewers, func(viewer string) bool { return g.admits(viewer) && !v.gate.admits(viewer) })
	if isBeingReplaced && isWider {
		v.replacement.nextGate = &g
		return
	}

	v.gate = g
	if isBeingReplaced {
		v.replacement.nextGate = nil
	}
}

// transcode applies the result of a complete upload, and returns the video that got a new file, or nil.
func (v *video) transcode() *video {
	film := v.upload.film
	if film == junk {
		v.state = failed // it keeps the upload
		return nil
	}
	v.upload, v.state = nil, packaged
	if v.replaces != nil {
		next := v.nextGate
		v.delete()
		v = v.replaces
		v.replacement, v.current().gate = nil, v.gate
		if next != nil {
			v.gate = *next
		}
	}
	v.files = append(v.files, &file{number: len(v.files) + 1, film: film})
	v.dropFiles(keptFiles)
	return v
}

// dropFiles drops the earlier files, except for the newest few.
func (v *video) dropFiles(keep int) {
	for _, f := range v.files[:max(0, len(v.files)-1-keep)] {
		f.dropped = true
	}
}

func (u *upload) exists() bool { return u.video.upload == u }

// sentBy reports whether a caller counts as the sender. The team is one sender, all test keys another, and each
// link is its own.
func (u *upload) sentBy(caller *grant) bool {
	if u.by.kind == uploadLink || caller.kind == uploadLink {
		return u.by == caller
	}
	return u.by.test == caller.test
}

// entitled reports whether the session may read its file. An earlier file needs both its own gate and the current one.
func (s *session) entitled() bool {
	return s.video.playable() && !s.file.dropped && s.file.gate.admits(s.viewer) && s.video.gate.admits(s.viewer)
}
