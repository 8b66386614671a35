package api_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/client/clienttest"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// commandEnv makes the test binary run the command line, as a process of its own that a test can kill.
const commandEnv = "STREAMGATE_TEST_COMMAND"

func TestMain(m *testing.M) {
	if os.Getenv(commandEnv) != "" {
		os.Exit(cli.Run(context.Background(), cli.Deps{Environ: os.Environ(), Out: os.Stdout, Err: os.Stderr}, os.Args[1:]))
	}
	os.Exit(m.Run())
}

// creator runs the command line on a computer of its own, connected to the origin by line.
type creator struct {
	*origin
	line *clienttest.Line
	home string
}

// command prepares a run of the command line.
func (c creator) command(args ...string) (*exec.Cmd, *bytes.Buffer, *bytes.Buffer) {
	cmd := exec.CommandContext(c.t.Context(), os.Args[0], args...)
	cmd.Env = append(os.Environ(), commandEnv+"=1", "XDG_STATE_HOME="+c.home, "STREAMGATE_SERVER=https://"+c.line.Addr(),
		"STREAMGATE_CA="+c.ca.CAFile(), "STREAMGATE_TOKEN="+token)
	var out, errs bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &errs
	return cmd, &out, &errs
}

// upload runs `video upload` to its end and returns the video and what the command printed.
func (c creator) upload(args ...string) (model.Video, string) {
	c.t.Helper()
	cmd, out, errs := c.command(append([]string{"video", "upload"}, args...)...)
	if err := cmd.Run(); err != nil {
		c.t.Fatalf("%v: %s", err, errs)
	}
	v, err := c.catalog.Get(c.t.Context(), model.VideoID(strings.TrimSpace(out.String())))
	must(c.t, err)
	return v, errs.String()
}

// killed starts an upload and kills the process after n bytes.
func (c creator) killed(n int64, args ...string) {
	c.t.Helper()
	cmd, _, errs := c.command(append([]string{"video", "upload"}, args...)...)
	c.line.CutUp(n, func() { _ = cmd.Process.Kill() })
	if err := cmd.Run(); err == nil || cmd.ProcessState.ExitCode() != -1 {
		c.t.Fatalf("the process was not killed: %v, %s", err, errs)
	}
	for _, u := range c.uploads.List() {
		if u.Offset < u.Size { // HEAD waits until pending bytes are written
			c.want(200, nil, "HEAD", "/v1/uploads/"+u.ID, "", "Tus-Resumable", "1.0.0")
		}
	}
}

// holds checks that a video's source file has these bytes.
func (c creator) holds(v model.Video, want []byte) {
	c.t.Helper()
	u, err := c.uploads.Lookup(v.Upload)
	must(c.t, err)
	got, err := os.ReadFile(u.Path)
	if err != nil || !bytes.Equal(got, want) || v.State != model.Uploaded {
		c.t.Errorf("%d bytes of %d, %s, %v", len(got), len(want), v.State, err)
	}
}

// remembered is the number of unfinished uploads that the command line remembers.
func (c creator) remembered() int {
	all, _ := filepath.Glob(filepath.Join(c.home, "streamgate", "uploads", "*"))
	return len(all)
}

func TestKilledUploadResumes(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	w := open(t, cluster{})
	c := creator{origin: w, line: clienttest.NewLine(t, strings.TrimPrefix(w.url, "https://")), home: t.TempDir()}
	film := make([]byte, 80<<20)
	_, _ = rand.Read(film)
	copy(film, "film")
	file := filepath.Join(t.TempDir(), "Screen Recording at 3.15.22\u202fPM.mov")
	must(t, os.WriteFile(file, film, 0o600))
	gate := filepath.Join(t.TempDir(), "gate.json")
	must(t, os.WriteFile(gate, []byte(`{"public":true}`), 0o600))

	c.killed(50<<20, file)
	before := w.received()
	if before == 0 || c.remembered() != 1 {
		t.Fatalf("%d bytes received, %d uploads remembered", before, c.remembered())
	}
	v, said := c.upload(file, "--gate", gate)
	c.holds(v, film)
	if v.ID != "made1" || v.Title != "Screen Recording at 3.15.22\u202fPM" || string(v.Gate) != `{"public":true}` {
		t.Errorf("%+v", v)
	}
	if !strings.Contains(said, "resuming at ") || w.received() != int64(len(film)) || c.remembered() != 0 {
		t.Errorf("%q; %d of %d bytes received; %d uploads remembered", said, w.received(), len(film), c.remembered())
	}

	// A complete upload is forgotten: uploading the file again makes another video.
	c.killed(50<<20, file)
	// A file that changed is uploaded from the start.
	film = append([]byte("film of today"), film[:70<<20]...)
	must(t, os.WriteFile(file, film, 0o600))
	before = w.received()
	v, said = c.upload(file, "--title", "Today")
	c.holds(v, film)
	if v.ID != "made2" || v.Title != "Today" || !strings.Contains(said, "has changed") || w.received()-before != int64(len(film)) {
		t.Errorf("%+v, %q", v, said)
	}

	// --restart ignores the unfinished upload.
	c.killed(50<<20, file)
	before = w.received()
	v, said = c.upload(file, "--restart")
	c.holds(v, film)
	if v.ID != "made3" || strings.Contains(said, "resuming") || w.received()-before != int64(len(film)) {
		t.Errorf("%+v, %q", v, said)
	}

	// The origin received everything, but the answer was lost.
	c.killed(50<<20, file)
	record, err := filepath.Glob(filepath.Join(c.home, "streamgate", "uploads", "*"))
	must(t, err)
	text, err := os.ReadFile(record[0])
	must(t, err)
	v, _ = c.upload(file)
	must(t, w.uploads.Remove(t.Context(), v.Upload)) // as after packaging
	must(t, os.WriteFile(record[0], text, 0o600))
	before = w.received()
	again, said := c.upload(file)
	if again.ID != v.ID || w.received() != before || !strings.Contains(said, "has all of this file") || c.remembered() != 0 {
		t.Errorf("video %s, want %s; %q", again.ID, v.ID, said)
	}

	// The origin has deleted the unfinished upload.
	c.killed(50<<20, file)
	for _, u := range w.uploads.List() {
		if u.Offset < u.Size {
			must(t, w.uploads.Remove(t.Context(), u.ID))
		}
	}
	v, _ = c.upload(file)
	c.holds(v, film)
	if v.ID != "made5" || c.remembered() != 0 {
		t.Errorf("%+v", v)
	}
}

func TestUploadWithABadGateLeavesNothing(t *testing.T) {
	w := open(t, cluster{})
	c := creator{origin: w, line: clienttest.NewLine(t, strings.TrimPrefix(w.url, "https://")), home: t.TempDir()}
	file, gate := filepath.Join(t.TempDir(), "film.mp4"), filepath.Join(t.TempDir(), "gate.json")
	must(t, os.WriteFile(file, []byte("film"), 0o600))
	must(t, os.WriteFile(gate, []byte(`{"any":[]}`), 0o600))
	cmd, _, errs := c.command("video", "upload", file, "--gate", gate)
	if err := cmd.Run(); err == nil || !strings.Contains(errs.String(), "the file was not sent, because its gate cannot be set") {
		t.Errorf("%v, %s", err, errs)
	}
	w.want(404, nil, "GET", "/v1/videos/made1", "")
	if n := len(w.uploads.List()); n > 0 || w.received() > 0 || c.remembered() > 0 {
		t.Errorf("%d uploads left", n)
	}
}

func TestRejectedFileIsNotUploaded(t *testing.T) {
	w := open(t, cluster{})
	c := creator{origin: w, line: clienttest.NewLine(t, strings.TrimPrefix(w.url, "https://")), home: t.TempDir()}
	file := filepath.Join(t.TempDir(), "bill.mp4")
	must(t, os.WriteFile(file, []byte("%PDF-1.7"+strings.Repeat(" and more", 5<<20)), 0o600))
	cmd, out, errs := c.command("video", "upload", file)
	if err := cmd.Run(); err == nil || cmd.ProcessState.ExitCode() != 1 || out.Len() > 0 {
		t.Errorf("%v, %s", err, out)
	}
	if want := "streamgate: " + file + ": this is a PDF document\n"; errs.String() != want {
		t.Errorf("%q, want %q", errs, want)
	}
	if w.received() > 0 || c.line.Up() > 12<<20 || c.remembered() > 0 {
		t.Errorf("%d bytes sent", c.line.Up())
	}
	w.want(404, nil, "GET", "/v1/videos/made1", "")
}
