// Command captions measures an origin's memory while it generates the captions of a short and of a long video.
//
// Both have a tiny picture, and a word every two seconds. The server is a stand-in that answers at once, so the time is the
// origin's own. The origin is restarted before each measurement, and the memory is the peak of its anonymous pages together
// with those of its ffmpeg, sampled every 20 ms until viewers have the captions. It fails if the long video needs more than
// 1.25 times the memory of the short one.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/beeps"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	maxRatio    = 1.25
	sampleEvery = 20 * time.Millisecond
	stepBound   = 20 * time.Minute
)

func main() {
	short := flag.Duration("short", 18*time.Minute, "length of the short video")
	long := flag.Duration("long", 3*time.Hour, "length of the long video")
	flag.Parse()
	if err := run(context.Background(), *short, *long); err != nil {
		fmt.Fprintln(os.Stderr, "captions:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, lengths ...time.Duration) error {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		heard, _ := beeps.Hear(r) // the number of cues is checked
		beeps.Answer(w, heard)
	}))
	defer server.Close()

	var peaks []float64
	for _, length := range lengths {
		peak, err := measure(ctx, server.URL+"/inference", length)
		if err != nil {
			return err
		}
		peaks = append(peaks, peak)
	}

	ratio := peaks[1] / peaks[0]
	fmt.Printf("ratio %.2f (aim %.2f)\n", ratio, maxRatio)
	if ratio > maxRatio {
		return errors.New("memory grows with the length")
	}
	return nil
}

// measure returns the peak in bytes, at an origin of its own. Its files end with run.sh.
func measure(ctx context.Context, server string, length time.Duration) (float64, error) {
	d, err := harness.NewDeployment()
	if err != nil {
		return 0, err
	}
	origin, err := d.Add("origin-1", netlab.Loopback, model.OriginRole)
	if err != nil {
		return 0, err
	}
	origin.Config.Origin.Transcription.URL, origin.Config.Origin.Workers = server, 2
	defer origin.Kill()

	id, err := prepare(ctx, d, length)
	if err != nil {
		return 0, err
	}
	if err := errors.Join(origin.Stop(), d.Start(ctx)); err != nil {
		return 0, err
	}

	idle, begun := residentBytes(origin), time.Now()
	done := make(chan error, 1)
	go func() { done <- generate(ctx, d, id, length) }()
	for peak := idle; ; {
		select {
		case <-time.After(sampleEvery):
			peak = max(peak, residentBytes(origin))
		case err := <-done:
			fmt.Printf("%v: %.0f MB at the peak, from %.0f MB, in %.1f s\n", length, peak/1e6, idle/1e6, time.Since(begun).Seconds())
			return peak, err
		}
	}
}

func prepare(ctx context.Context, d *harness.Deployment, length time.Duration) (id string, err error) {
	film := d.Path("lecture.mkv")
	if err := errors.Join(beeps.MakeFilm(ctx, film, length), d.Start(ctx)); err != nil {
		return "", err
	}

	api, err := d.AdminClient()
	if err != nil {
		return "", err
	}
	video, err := api.Upload(ctx, film, map[string]string{"filename": "lecture.mkv"}, nil)
	if err != nil {
		return "", err
	}
	return string(video), wait.Within(ctx, stepBound, "the video is packaged", func(ctx context.Context) error {
		var got struct{ State model.VideoState }
		err := api.Call(ctx, http.MethodGet, "/v1/videos/"+string(video)+"/progress", nil, &got)
		if err == nil && got.State != model.Packaged {
			err = fmt.Errorf("it is %s", got.State)
		}
		return err
	})
}

// generate fails unless each beep gets its cue.
func generate(ctx context.Context, d *harness.Deployment, id string, length time.Duration) error {
	var made struct{ Captions string }
	if err := d.CLI().JSON(ctx, &made, "captions", "generate", id, "--language", "en", "--wait", "--json"); err != nil {
		return err
	}

	api, err := d.AdminClient()
	if err != nil {
		return err
	}
	err = wait.Within(ctx, stepBound, "the captions are packaged", func(ctx context.Context) error {
		var got struct{ Pending bool }
		err := api.Call(ctx, http.MethodGet, "/v1/videos/"+id+"/captions", nil, &got)
		if err == nil && got.Pending {
			time.Sleep(time.Second) // each request reads the manifest
			err = errors.New("they are pending")
		}
		return err
	})
	if err != nil {
		return err
	}

	text, _, err := d.CLI().Run(ctx, "captions", "save", id, made.Captions)
	if got, want := strings.Count(text, " --> "), int(length/beeps.Every); err == nil && got != want {
		err = fmt.Errorf("%d cues, want %d", got, want)
	}
	return err
}

// residentBytes leaves out mapped files: the programs, and the stored video, which the kernel drops when it needs room.
func residentBytes(n *harness.Node) (sum float64) {
	for _, pid := range append(n.Descendants(), n.PID()) {
		status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid)) // an ffmpeg may have ended
		_, rest, _ := strings.Cut(string(status), "RssAnon:")

		var kib float64
		if _, err := fmt.Sscan(rest, &kib); err == nil {
			sum += kib * 1024
		}
	}
	return sum
}
