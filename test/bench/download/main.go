// Command download measures the time and the memory that an origin needs to send a video as an MP4, for two videos of
// which one is ten times as long. See docs/benchmarks.md.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
)

const (
	factor         = 10
	maxTimeRatio   = 12
	maxMemoryRatio = 1.5
)

func main() {
	length := flag.Duration("short", 6*time.Minute, "length of the shorter video, in whole minutes")
	rounds := flag.Int("rounds", 7, "downloads of each video")
	flag.Parse()
	if err := run(context.Background(), int(length.Minutes()), *rounds); err != nil {
		log.Fatal(err)
	}
}

// result has a value for each round.
type result struct {
	minutes                     int
	video                       model.VideoID
	bytes                       int64
	seconds, idle, peak, limits []float64
}

func run(ctx context.Context, minutes, rounds int) (err error) {
	d, err := harness.NewDeployment()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, d.Close()) }()
	origin, err := d.Add("origin-1", netlab.Loopback, model.OriginRole)
	if err != nil {
		return err
	}
	origin.Config.Origin.Preset = "ultrafast" // only the size of the result matters
	if err := d.Start(ctx); err != nil {
		return err
	}
	short, long := &result{minutes: minutes}, &result{minutes: factor * minutes}
	for _, r := range []*result{short, long} {
		if r.video, err = upload(ctx, d, r.minutes); err != nil {
			return err
		}
	}
	for range rounds {
		for _, r := range []*result{short, long} {
			if err := errors.Join(origin.Stop(), d.Start(ctx)); err != nil { // so that no earlier peak hides this one
				return err
			}
			if err := r.measure(ctx, d, origin.PID()); err != nil {
				return err
			}
		}
	}
	return report(short, long)
}

// upload repeats a minute of noisy picture and sound, and waits until it is packaged.
func upload(ctx context.Context, d *harness.Deployment, minutes int) (model.VideoID, error) {
	minute, film := d.Path("minute.mp4"), d.Path("film.mp4")
	err := errors.Join(
		harness.FFmpeg(ctx, "-f", "lavfi", "-i", "testsrc2=size=426x240:rate=30,noise=alls=12:allf=t", "-f", "lavfi", "-i", "sine",
			"-t", "60", "-preset", "ultrafast", "-crf", "30", "-pix_fmt", "yuv420p", minute),
		harness.FFmpeg(ctx, "-stream_loop", strconv.Itoa(minutes-1), "-i", minute, "-c", "copy", film))
	if err != nil {
		return "", err
	}
	var made struct{ Video model.VideoID }
	err = d.CLI().JSON(ctx, &made, "video", "upload", film, "--wait", "--json")
	return made.Video, err
}

func (r *result) measure(ctx context.Context, d *harness.Deployment, pid int) (err error) {
	idle := ownMemory(pid)
	done, peak := make(chan struct{}), make(chan float64)
	go func() {
		most := idle
		for tick := time.Tick(5 * time.Millisecond); ; {
			select {
			case <-tick:
				most = max(most, ownMemory(pid))
			case <-done:
				peak <- most
				return
			}
		}
	}()
	var took float64
	r.bytes, took, err = get(ctx, d.HTTP(), d.Origin+"/v1/videos/"+string(r.video)+"/file", d.AdminToken)
	close(done)
	r.seconds, r.idle, r.peak = append(r.seconds, took), append(r.idle, idle), append(r.peak, <-peak)
	if err != nil {
		return err
	}
	limit, err := sendZeros(ctx, r.bytes)
	r.limits = append(r.limits, limit)
	return err
}

func get(ctx context.Context, c *http.Client, url, token string) (bytes int64, seconds float64, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return 0, 0, err
	}
	req.Header.Set("Authorization", "Bearer "+token)
	began := time.Now()
	resp, err := c.Do(req)
	if err != nil {
		return 0, 0, err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return 0, 0, fmt.Errorf("GET %s: %s", url, resp.Status)
	}
	bytes, err = io.Copy(io.Discard, resp.Body)
	return bytes, time.Since(began).Seconds(), err
}

// sendZeros returns the seconds that the same bytes take over HTTP/2 from a server that has nothing to read.
func sendZeros(ctx context.Context, bytes int64) (float64, error) {
	s := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		piece := make([]byte, 32<<10)
		for left := bytes; left > 0; left -= int64(len(piece)) {
			_, _ = w.Write(piece[:min(left, int64(len(piece)))]) // get reports a failure
		}
	}))
	s.EnableHTTP2 = true
	s.StartTLS()
	defer s.Close()
	_, seconds, err := get(ctx, s.Client(), s.URL, "")
	return seconds, err
}

// ownMemory returns the resident MB of a process without mapped files, which the system can drop. It is 0 if it has ended.
func ownMemory(pid int) (mb float64) {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	_, rest, _ := strings.Cut(string(status), "RssAnon:")
	var kib float64
	_, _ = fmt.Sscan(rest, &kib)
	return kib * 1024 / 1e6
}

func median(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }

func report(short, long *result) error {
	fmt.Println("| video | MB | seconds | seconds for as many zeros | origin's memory before, MB | at its peak |")
	fmt.Println("|---|---|---|---|---|---|")
	for _, r := range []*result{short, long} {
		fmt.Printf("| %d min | %.0f | %.2f | %.2f | %.0f | %.0f |\n",
			r.minutes, float64(r.bytes)/1e6, median(r.seconds), median(r.limits), median(r.idle), median(r.peak))
	}
	slower, larger := median(long.seconds)/median(short.seconds), median(long.peak)/median(short.peak)
	fmt.Printf("\n%.1f times the time (limit %d), %.2f times the memory (limit %.1f)\n", slower, maxTimeRatio, larger, maxMemoryRatio)
	if slower > maxTimeRatio || larger > maxMemoryRatio {
		return errors.New("a limit is missed")
	}
	return nil
}
