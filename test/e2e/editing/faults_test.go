package editing

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/s3test"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// bucket has the origin's content. A test holds the origin in a step, or breaks the step, by what it asks the bucket.
type bucket struct {
	intercept atomic.Pointer[func(http.ResponseWriter, *http.Request) bool]
}

func (b *bucket) use(s *studio, o *conf.Origin) {
	fake := s3test.NewFake(s.t, s3test.Settings{Intercept: func(w http.ResponseWriter, r *http.Request) bool {
		intercept := b.intercept.Load()
		return intercept != nil && (*intercept)(w, r)
	}})
	o.Content.URL, o.Content.CredentialsFile = fake.URL, fake.Credentials
}

// hold leaves the requests with a method unanswered while a condition is true, until release.
func (b *bucket) hold(method string, while func() bool) (isHeld func() bool, release func()) {
	var held atomic.Bool
	released := make(chan struct{})
	b.intercept.Store(new(func(_ http.ResponseWriter, r *http.Request) bool {
		if r.Method == method && while() {
			held.Store(true)
			select {
			case <-released:
			case <-r.Context().Done():
			}
		}
		return false
	}))
	return held.Load, func() {
		b.intercept.Store(nil)
		close(released)
	}
}

func (s *studio) has(pattern string) func() bool {
	return func() bool {
		found, _ := filepath.Glob(filepath.Join(s.origin.Config.Node.DataDir, pattern)) // the patterns are valid
		return len(found) > 0
	}
}

// runs reports whether the origin has started a program with one of these words in its command line.
func (s *studio) runs(words ...string) bool {
	return slices.ContainsFunc(s.origin.Descendants(), func(pid int) bool {
		line, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid)) // it may have ended
		return slices.ContainsFunc(words, func(word string) bool { return bytes.Contains(line, []byte(word)) })
	})
}

// startTrim cuts five frames off the start, and returns the record that prepares the new file.
func (s *studio) startTrim(id string) string {
	var out struct{ Replacement string }
	s.must(json.Unmarshal([]byte(s.video("trim", id, "--from", "0.2", "--json")), &out))
	return out.Replacement
}

func TestATrimSurvivesACrashInEachStep(t *testing.T) {
	b := &bucket{}
	s := start(t, b.use)
	srt := subtitles
	for n := range 40 { // the bucket has only blocks of over 4 KiB
		srt += fmt.Sprintf("\n%d\n00:00:11,%03d --> 00:00:11,%03d\n%s\n", 5+n, 500+10*n, 510+10*n, strings.Repeat(fmt.Sprint("Line", n, " "), 20))
	}
	id := s.publish(s.withSubtitles(short, srt), model.PublicGate)
	api := s.Creator(t)
	isHandingOver := func() bool {
		var v, next model.Video
		return api.Call(context.Background(), http.MethodGet, "/v1/videos/"+id, nil, &v) == nil && v.Replacement != "" &&
			api.Call(context.Background(), http.MethodGet, "/v1/videos/"+string(v.Replacement), nil, &next) == nil && next.Manifest != nil
	}
	isPacking := s.has("work/*/*")
	for n, step := range []struct {
		name, method string
		while        func() bool
		programs     []string // the step is a run of one of these, and the bucket only keeps the trim from ending
	}{
		{"the hand-over", http.MethodGet, isHandingOver, nil}, // first, while the captions are only in the file
		{"copying", http.MethodGet, s.has("uploads/*.json"), nil},
		{"the probe", http.MethodPut, isPacking, []string{"ffprobe"}},
		{"transcoding", http.MethodPut, isPacking, []string{"libx264"}},
		{"packing", http.MethodPut, isPacking, nil},
	} {
		s.leavesNoClearFile()
		before := s.settled(id)
		isHeld, release := b.hold(step.method, step.while)
		s.startTrim(id)
		wait.Until(t, "the origin has reached "+step.name, func() bool { return s.runs(step.programs...) || isHeld() })
		t.Logf("%s: a program runs: %v, a request is held: %v", step.name, s.runs(step.programs...), isHeld())
		s.crash()
		if now := s.get(id); now.Manifest.Root != before.Manifest.Root || now.State != model.Published {
			t.Fatalf("after a crash in %s, the video is %s with another file", step.name, now.State)
		}
		release()
		short.Check(t, s.playlist(id), 5*(n+1), 300)
	}
	const want = "eng 00:00:00.000 --> 00:00:00.500 Before 00:00:02.000 --> 00:00:03.000 Across " +
		"00:00:05.000 --> 00:00:06.000 Within 00:00:10.000 --> 00:00:10.500 After"
	if got := s.captions(id); !strings.HasPrefix(got, want) {
		t.Errorf("after trims of one second in all, the captions are %s", got)
	}
	s.leavesNoClearFile()
}

func TestATrimThatFailsOrIsCancelledLeavesTheVideoAsItWas(t *testing.T) {
	b := &bucket{}
	s := start(t, b.use)
	id := s.publish(short.Make(t, "film.mp4"), model.PublicGate)
	s.leavesNoClearFile()
	isCopying := s.has("uploads/*.json")

	b.intercept.Store(new(func(w http.ResponseWriter, r *http.Request) bool {
		isLost := r.Method == http.MethodGet && isCopying()
		if isLost {
			s3test.Refuse(w, http.StatusNotFound, "NoSuchKey")
		}
		return isLost
	}))
	s.await("the trim has failed", s.startTrim(id), func(v model.Video) bool { return v.State == model.Failed && v.Reason != "" })
	s.leavesNoClearFile()

	isHeld, release := b.hold(http.MethodGet, isCopying)
	next := s.startTrim(id)
	wait.Until(t, "the origin copies", isHeld)
	s.refuses("getting this video's file itself", "replace", next, short.Make(t, "other.mp4"))
	s.video("delete", next)
	s.leavesNoClearFile()
	release()

	short.Check(t, s.download(id), 0, 300)
	s.video("trim", id, "--to", "6", "--wait")
	short.Check(t, s.playlist(id), 0, 150)
}
