package cli

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	progressPoll = 500 * time.Millisecond
	// maxSilence is how long to keep polling an origin that does not answer. It is long enough for
	// a restart.
	maxSilence = 2 * time.Minute
)

func videoProgressCmd(d Deps, api *kit.API) *cobra.Command {
	var newFile bool
	cmd := &cobra.Command{Use: "progress VIDEO", Short: "Show the progress of a video until it is packaged or has failed", Args: cobra.ExactArgs(1),
		Example: "  streamgate video progress hd2k4...\n  streamgate video progress hd2k4... --new-file",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				ctx, id := cmd.Context(), model.VideoID(args[0])
				var v model.Video
				err := c.Call(ctx, "GET", client.Path("/v1/videos/%s", args[0]), nil, &v)
				switch {
				case err == nil && v.Replaces != nil:
					return followReplacement(ctx, c, v.Replaces.Video, id, d.Out)
				case !newFile: // showProgress retries or reports what caused err
					return awaitPackaged(ctx, d, c, id, d.Out)
				case err != nil:
					return err
				case v.Replacement != "":
					return followReplacement(ctx, c, id, v.Replacement, d.Out)
				case v.Replaced == nil:
					return fmt.Errorf("video %s has no new file: upload one with 'streamgate video replace'", id)
				}
				printNewFile(d.Out, id, v.Replaced)
				printSourceNotes(d.Out, v.Source)
				return nil
			})
		}}
	cmd.Flags().BoolVar(&newFile, "new-file", false, "follow the file from 'video replace' until it has replaced the old one")
	return cmd
}

// followReplacement polls until a video has the file of a replacement. The origin deletes the replacement's
// record both when it succeeds and when it is canceled, so only the video tells the outcome.
func followReplacement(ctx context.Context, c *client.Client, video, replacement model.VideoID, w io.Writer) error {
	for stages := w; ; stages = io.Discard {
		err := showProgress(ctx, c, replacement, stages)
		gone := err != nil && fault.KindOf(err) == fault.NotFound
		if err != nil && !gone {
			return err
		}
		var v model.Video
		switch err := c.Call(ctx, "GET", client.Path("/v1/videos/%s", string(video)), nil, &v); {
		case err != nil:
			return err
		case v.Replacement == "" && v.Replaced != nil:
			printNewFile(w, video, v.Replaced)
			printSourceNotes(w, v.Source)
			return nil
		case gone:
			return fmt.Errorf("the new file of video %s was canceled or superseded: see 'streamgate video show %s'", video, video)
		}
		select { // the file is packaged, but the video does not have it yet
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(progressPoll):
		}
	}
}

// progress is the answer of GET /v1/videos/{video}/progress.
type progress struct {
	State   model.VideoState `json:"state"`
	Stage   string           `json:"stage"`
	Percent float64          `json:"percent"`
	ETA     float64          `json:"eta_seconds"`
	Reason  string           `json:"reason"`
	Waiting string           `json:"waiting"`
}

// String formats the progress as one line.
func (p progress) String() string {
	s := fmt.Sprintf("%-12s %5.1f %%", p.Stage, p.Percent)
	if p.ETA > 0 {
		s += fmt.Sprintf("  about %s left", time.Duration(p.ETA*float64(time.Second)).Round(time.Second))
	}
	return s
}

// showProgress polls until the video is packaged, published or failed.
func showProgress(ctx context.Context, c *client.Client, id model.VideoID, w io.Writer) error {
	return showProgressUntil(ctx, c, id, w, func(p progress) bool { return p.State == model.Packaged || p.State == model.Published })
}

// showProgressUntil polls until the video has come far enough, or has failed.
func showProgressUntil(ctx context.Context, c *client.Client, id model.VideoID, w io.Writer, isEnough func(progress) bool) error {
	m := newMeter(w)
	tick := time.NewTicker(progressPoll)
	defer tick.Stop()

	var waiting string // as it was last printed
	for answered := time.Now(); ; {
		var p progress
		err := c.Call(ctx, "GET", client.Path("/v1/videos/%s/progress", string(id)), nil, &p)
		switch {
		case err == nil:
			answered = time.Now()
			if p.Waiting != "" && p.Waiting != waiting {
				m.stage(p.Stage, "waiting: "+kit.Printable(p.Waiting), true)
			}
			waiting = p.Waiting

			done := isEnough(p) || p.State == model.Failed
			m.stage(p.Stage, p.String(), done)
			if p.State == model.Failed {
				return fmt.Errorf("video %s: %s", id, p.Reason)
			}
			if done {
				return nil
			}
		case fault.KindOf(err) != fault.Unavailable || time.Since(answered) > maxSilence:
			m.newLine()
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-tick.C:
		}
	}
}
