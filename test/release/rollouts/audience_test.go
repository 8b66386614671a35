package rollouts

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/browser"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// ffmpegBuffer is how late a frame may be. ffmpeg buffers nothing; players that are built on it keep a segment or more.
const ffmpegBuffer = 2 * time.Second

// audience is a browser and an ffmpeg at each serving edge. ffmpeg follows redirects, but keeps asking its first edge.
type audience struct {
	browsers *browser.Script
	ffmpegs  []*ffmpeg
}

// watch starts the audience and waits until everybody sees the film.
func (s *site) watch(t *testing.T) *audience {
	t.Helper()
	a, edges := &audience{}, s.Edges()[:servingEdges]
	film := &film{}
	var err error
	a.browsers, err = browser.Start(context.WithoutCancel(t.Context()), "test/browser/audience.mjs", map[string]any{
		"ca": s.CA, "edges": s.Cluster.Edges, "chain_id": harness.ChainID, "video": s.Video, "wallets": s.viewers[servingEdges : 2*servingEdges]})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(a.browsers.Close)
	if err := a.browsers.Do(map[string]any{"do": "play"}, &struct{}{}); err != nil {
		t.Fatal(err)
	}
	for i, e := range edges {
		a.ffmpegs = append(a.ffmpegs, startFFmpeg(t, e.Name, s.open(t, e, s.viewers[i]).HLS, filepath.Join(s.Logs, "ffmpeg-"+e.Name+".log"), film))
	}
	a.check(t, false)
	return a
}

// check waits until everybody has seen more of the film, and checks what they saw since the last check. Nobody may
// have got a wrong frame or missed one. If smooth is set, nobody may have stalled.
func (a *audience) check(t *testing.T, smooth bool) {
	t.Helper()
	var seen struct {
		Viewers []struct {
			Protocol string
			Frames   int
			Stalls   []string
			Failures []string
		}
	}
	if err := a.browsers.Do(map[string]any{"do": "report"}, &seen); err != nil {
		t.Fatal(err)
	}
	for i, v := range seen.Viewers {
		t.Logf("browser %d (%s): %d frames, %d stalls", i+1, v.Protocol, v.Frames, len(v.Stalls))
		if len(v.Failures) > 0 || smooth && tier.Timed() && len(v.Stalls) > 0 {
			t.Errorf("browser %d (%s): stalls %v, failures %v", i+1, v.Protocol, v.Stalls, v.Failures)
		}
	}
	for _, f := range a.ffmpegs {
		frames, late := f.report(t)
		t.Logf("ffmpeg at %s: %d frames, at most %v late", f.edge, frames, late.Round(time.Millisecond))
		if smooth {
			tier.Within(t, "the latest frame of ffmpeg at "+f.edge, late, ffmpegBuffer)
		}
	}
}

// film has each frame as the first ffmpeg saw it. Edges pace keys, so it cannot be read ahead.
type film struct {
	mu     sync.Mutex // guards the rest
	frames []string
	start  int // decoding time of the first
}

// check returns an error if a frame has the wrong time, or differs from what another edge has sent.
func (f *film) check(number int, frame string) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	var dts, pts, duration int
	_, err := fmt.Sscanf(frame, "0, %d, %d, %d,", &dts, &pts, &duration)
	if len(f.frames) == 0 {
		f.start = dts
	}
	if err != nil || dts != f.start+number*duration {
		return fmt.Errorf("frame %d is missing: got %s", number, frame)
	}
	if number == len(f.frames) {
		f.frames = append(f.frames, frame)
	}
	if frame != f.frames[number] {
		return fmt.Errorf("frame %d is %s here, and %s at another edge", number, frame, f.frames[number])
	}
	return nil
}

// ffmpeg plays the film at its normal speed and compares each frame.
type ffmpeg struct {
	edge string

	mu     sync.Mutex // guards the rest
	frames int
	late   time.Duration // the most since the last report
	err    error
}

func startFFmpeg(t *testing.T, edge, url, log string, film *film) *ffmpeg {
	f := &ffmpeg{edge: edge}
	var playing sync.WaitGroup
	t.Cleanup(playing.Wait) // the test's context ends first
	playing.Go(func() {
		var began time.Time
		err := readFrames(t.Context(), url, log, func(frame string) {
			f.mu.Lock()
			defer f.mu.Unlock()
			if f.frames == 0 {
				began = time.Now()
			}
			if f.err == nil {
				f.err = film.check(f.frames, frame)
			}
			f.late = max(f.late, time.Since(began)-time.Duration(f.frames)*time.Second/frameRate)
			f.frames++
		})
		f.mu.Lock()
		defer f.mu.Unlock()
		if f.err == nil {
			f.err = errors.Join(fmt.Errorf("ended after %d frames; see %s", f.frames, log), err)
		}
	})
	return f
}

// report waits for two more segments, so that the edge has answered since the call.
func (f *ffmpeg) report(t *testing.T) (frames int, late time.Duration) {
	t.Helper()
	want := 0
	wait.Eventually(t, "ffmpeg at "+f.edge, func(context.Context) error {
		f.mu.Lock()
		defer f.mu.Unlock()
		if want == 0 {
			want = f.frames + 4*frameRate
		}
		if f.err != nil {
			return fmt.Errorf("%w: %w", wait.ErrPermanent, f.err)
		}
		if f.frames < want {
			return fmt.Errorf("it is at frame %d", f.frames)
		}
		frames, late, f.late = f.frames, f.late, 0
		return nil
	})
	return frames, late
}

// readFrames calls each with the time, size and checksum of every frame that ffmpeg reads from a playlist.
func readFrames(ctx context.Context, url, log string, each func(frame string)) error {
	cmd := exec.CommandContext(ctx, "ffmpeg", "-nostdin", "-v", "warning", "-re", "-i", url, "-map", "0:v:0", "-c", "copy", "-flush_packets", "1", "-f", "framecrc", "-")
	stderr, err := os.Create(log)
	if err != nil {
		return err
	}
	defer stderr.Close()
	cmd.Stderr = stderr
	out, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if !strings.HasPrefix(lines.Text(), "#") {
			each(lines.Text())
		}
	}
	if err := cmd.Wait(); err != nil {
		return fmt.Errorf("ffmpeg: %w", err)
	}
	return nil
}
