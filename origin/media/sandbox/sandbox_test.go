package sandbox_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// hang is the time limit for a run that should end much sooner.
const hang = 60 * time.Second

const oldLandlock = "landlock of Linux 5.13"

// ways returns the kinds of isolation that this machine allows, by name. The Landlock of an old kernel is tested too, because
// there the system call filter has to deny more.
func ways(ctx context.Context) (map[string]*sandbox.Box, error) {
	b, err := sandbox.New(ctx, sandbox.NewMetrics(nil))
	if err != nil {
		return nil, err
	}
	all := map[string]*sandbox.Box{}
	if b.Isolation() == sandbox.Bubblewrap {
		all["bubblewrap"] = b
	}
	if version, err := sandbox.LandlockVersion(); err == nil {
		all["landlock"] = b.Through(sandbox.Landlock, version)
		all[oldLandlock] = b.Through(sandbox.Landlock, 1)
	}
	return all, nil
}

var allWays = sync.OnceValues(func() (map[string]*sandbox.Box, error) { return ways(context.Background()) })

func boxes(t *testing.T) map[string]*sandbox.Box {
	t.Helper()
	tier.Slow(t)
	tier.Needs(t, "ffmpeg")
	all, err := allWays()
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func each(t *testing.T, test func(*testing.T, *sandbox.Box)) {
	t.Helper()
	for name, b := range boxes(t) {
		t.Run(name, func(t *testing.T) { test(t, b) })
	}
}

// eachNew is each without the Landlock of an old kernel. It is for what Landlock has no part in, such as resource limits.
func eachNew(t *testing.T, test func(*testing.T, *sandbox.Box)) {
	t.Helper()
	for name, b := range boxes(t) {
		if name != oldLandlock {
			t.Run(name, func(t *testing.T) { test(t, b) })
		}
	}
}

func write(t *testing.T, name, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func ffmpeg(args ...string) []string {
	return append([]string{"-hide_banner", "-nostdin", "-v", "error", "-y"}, args...)
}

// copyOf returns arguments with which ffmpeg copies any file byte for byte.
func copyOf(from, to string) []string {
	return ffmpeg("-f", "rawvideo", "-s", "2x2", "-pix_fmt", "gray", "-i", from, "-f", "rawvideo", to)
}

func TestRunReadsItsSourceAndWritesItsOutput(t *testing.T) {
	each(t, func(t *testing.T, b *sandbox.Box) {
		src, out := write(t, "src", "0123456789abcdef"), t.TempDir()
		if err := b.Run(t.Context(), sandbox.Job{Tool: sandbox.FFmpeg, Args: copyOf(sandbox.SourcePath, "copy"), Source: src, Out: out}); err != nil {
			t.Fatal(err)
		}
		got, err := os.ReadFile(filepath.Join(out, "copy"))
		if err != nil || string(got) != "0123456789abcdef" {
			t.Fatalf("%q, %v", got, err)
		}
	})
}

func TestSourceCanBeAFolderWithParts(t *testing.T) {
	each(t, func(t *testing.T, b *sandbox.Box) {
		dir, out := filepath.Dir(write(t, "a", "0123456789abcdef")), t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "b"), []byte("ABCDEFGH"), 0o600); err != nil {
			t.Fatal(err)
		}
		url := "concat:subfile,,start,2,end,10,,:" + sandbox.SourcePath + "/a|" + sandbox.SourcePath + "/b"
		if err := b.Run(t.Context(), sandbox.Job{Tool: sandbox.FFmpeg, Args: copyOf(url, "copy"), Source: dir, Out: out}); err != nil {
			t.Fatal(err)
		}
		if got, err := os.ReadFile(filepath.Join(out, "copy")); err != nil || string(got) != "23456789ABCDEFGH" {
			t.Fatalf("%q, %v", got, err)
		}
	})
}

func TestRunCannotChangeItsSource(t *testing.T) {
	each(t, func(t *testing.T, b *sandbox.Box) {
		src := write(t, "src", "0123456789abcdef")
		err := b.Run(t.Context(), sandbox.Job{Tool: sandbox.FFmpeg, Args: ffmpeg("-f", "lavfi", "-i", "color=s=2x2:d=1", "-f", "rawvideo", sandbox.SourcePath), Source: src})
		if err == nil {
			t.Error("wrote to the source")
		}
		if got, _ := os.ReadFile(src); string(got) != "0123456789abcdef" {
			t.Errorf("the source changed to %q", got)
		}
	})
}

func TestRunCannotReadOtherFiles(t *testing.T) {
	each(t, func(t *testing.T, b *sandbox.Box) {
		secret := write(t, "secret", "0123456789abcdef")
		for _, path := range []string{secret, "/etc/passwd", "/in/../etc/shadow"} {
			out := t.TempDir()
			err := b.Run(t.Context(), sandbox.Job{Tool: sandbox.FFmpeg, Args: copyOf(path, "copy"), Source: write(t, "src", "x"), Out: out})
			if got, _ := os.ReadFile(filepath.Join(out, "copy")); err == nil || len(got) != 0 {
				t.Errorf("%s: read %d bytes, %v", path, len(got), err)
			}
		}
	})
}

func TestRunHasNoNetwork(t *testing.T) {
	each(t, func(t *testing.T, b *sandbox.Box) {
		var hits atomic.Int32
		srv := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { hits.Add(1) }))
		defer srv.Close()
		err := b.Run(t.Context(), sandbox.Job{Tool: sandbox.FFmpeg, Args: ffmpeg("-i", srv.URL, "-f", "null", "-")})
		if err == nil || hits.Load() != 0 {
			t.Errorf("%d requests, %v", hits.Load(), err)
		}
	})
}

func TestRunHasNoEnvironment(t *testing.T) {
	t.Setenv("FFREPORT", "file="+filepath.Join(t.TempDir(), "leak"))
	eachNew(t, func(t *testing.T, b *sandbox.Box) {
		if err := b.Run(t.Context(), sandbox.Job{Tool: sandbox.FFprobe, Args: []string{"-v", "error", "-version"}}); err != nil {
			t.Fatal(err)
		}
		if _, err := os.Stat(strings.TrimPrefix(os.Getenv("FFREPORT"), "file=")); err == nil {
			t.Error("the tool got the origin's environment")
		}
	})
}

// endless returns arguments for a run that never ends, with marker in its command line.
func endless(marker string) []string {
	return ffmpeg("-re", "-f", "lavfi", "-i", "color=s=16x16:r=10", "-metadata", "title="+marker, "-f", "null", "-")
}

func TestRunsOverALimitAreKilled(t *testing.T) {
	big := ffmpeg("-f", "lavfi", "-i", "testsrc2=s=640x360:r=30", "-f", "rawvideo", "out.yuv")
	many := ffmpeg("-f", "lavfi", "-i", "testsrc2=s=320x180:r=30", "-f", "image2", "-c:v", "rawvideo", "%d.raw")
	cases := []struct {
		name, limit string
		args        []string
		limits      sandbox.Limits
	}{
		{"run time", "wall", endless("wall"), sandbox.Limits{Wall: 300 * time.Millisecond}},
		{"one file", "file", big, sandbox.Limits{FileBytes: 1 << 20}},
		{"all files", "total", many, sandbox.Limits{TotalBytes: 1 << 20}},
	}
	eachNew(t, func(t *testing.T, b *sandbox.Box) {
		for _, c := range cases {
			t.Run(c.name, func(t *testing.T) {
				ctx, cancel := context.WithTimeout(t.Context(), hang)
				defer cancel()
				err := b.Run(ctx, sandbox.Job{Tool: sandbox.FFmpeg, Args: c.args, Out: t.TempDir(), Limits: c.limits})
				var f *sandbox.Failure
				if !errors.As(err, &f) || f.Limit != c.limit || fault.KindOf(err) != fault.TooLarge {
					t.Errorf("%v (%+v)", err, f)
				}
			})
		}
	})
}

func TestMemoryIsLimited(t *testing.T) {
	eachNew(t, func(t *testing.T, b *sandbox.Box) {
		args := ffmpeg("-f", "lavfi", "-i", "color=s=16384x16384:d=1", "-frames:v", "1", "-f", "null", "-")
		err := b.Run(t.Context(), sandbox.Job{Tool: sandbox.FFmpeg, Args: args, Limits: sandbox.Limits{MemoryBytes: 512 << 20}})
		if err == nil {
			t.Error("decoded 16384×16384 pixels with 512 MB of memory")
		}
	})
}

// With 128 processors ffmpeg starts 128 threads for each rendition.
func TestHundredsOfThreadsFitIntoTheMemoryLimit(t *testing.T) {
	args := ffmpeg("-f", "lavfi", "-i", "testsrc2=s=1920x1080:r=25", "-filter_complex_threads", "128", "-filter_complex", "[0:v]split=4[a][b][c][d]")
	for out, size := range map[string]string{"[a]": "1920x1080", "[b]": "1280x720", "[c]": "854x480", "[d]": "640x360"} {
		args = append(args, "-map", out, "-s", size, "-c:v", "libx264", "-preset", "ultrafast", "-threads", "128", "-frames:v", "2", "-f", "null", "-")
	}
	eachNew(t, func(t *testing.T, b *sandbox.Box) {
		if err := b.Run(t.Context(), sandbox.Job{Tool: sandbox.FFmpeg, Args: args}); err != nil {
			t.Error(err)
		}
	})
}

func TestCancelKillsAllProcessesOfARun(t *testing.T) {
	eachNew(t, func(t *testing.T, b *sandbox.Box) {
		marker := fmt.Sprintf("marker-%d-%s", os.Getpid(), b.Isolation()[:4])
		ctx, cancel := context.WithCancel(t.Context())
		// The first progress report shows that the tool is running.
		started := writer(func([]byte) { cancel() })
		args := append([]string{"-progress", "pipe:1", "-stats_period", "0.1"}, endless(marker)...)
		err := b.Run(ctx, sandbox.Job{Tool: sandbox.FFmpeg, Args: args, Stdout: started})
		if fault.KindOf(err) != fault.Unavailable || !errors.Is(err, context.Canceled) {
			t.Errorf("cancelled run: %v", err)
		}
		if left := running(t, marker); left != "" {
			t.Errorf("still running: %s", left)
		}
	})
}

type writer func([]byte)

func (w writer) Write(p []byte) (int, error) { w(p); return len(p), nil }

// running waits until no process has the marker in its command line, and returns one that still has after the time limit. The
// kernel needs a moment to remove a killed namespace.
func running(t *testing.T, marker string) (left string) {
	t.Helper()
	for end := time.Now().Add(hang / 6); time.Now().Before(end); {
		left = ""
		all, _ := filepath.Glob("/proc/[0-9]*/cmdline")
		for _, p := range all {
			if line, _ := os.ReadFile(p); bytes.Contains(line, []byte(marker)) {
				left = p + " " + string(line)
			}
		}
		if left == "" {
			return ""
		}
	}
	return left
}

func TestFailureHasTheToolsErrorOutput(t *testing.T) {
	eachNew(t, func(t *testing.T, b *sandbox.Box) {
		err := b.Run(t.Context(), sandbox.Job{Tool: sandbox.FFprobe, Args: []string{"-v", "error", "-f", "mov", sandbox.SourcePath}, Source: write(t, "src", "no video at all")})
		var f *sandbox.Failure
		if !errors.As(err, &f) || f.Code != 1 || f.Stderr == "" || f.Limit != "" {
			t.Fatalf("%v (%+v)", err, f)
		}
		if len(f.Stderr) > 4<<10 {
			t.Errorf("the error output has %d bytes", len(f.Stderr))
		}
	})
}

func TestInvalidJobsAreRefused(t *testing.T) {
	for name, b := range boxes(t) {
		for _, j := range []sandbox.Job{{Tool: "sh"}, {Tool: sandbox.FFmpeg, Source: "relative"}, {Tool: sandbox.FFmpeg, Out: "relative"}} {
			if err := b.Run(t.Context(), j); fault.KindOf(err) != fault.Invalid {
				t.Errorf("%s: %+v: %v", name, j, err)
			}
		}
	}
}
