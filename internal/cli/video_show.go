package cli

import (
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/earlier"
	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/media/chapterlist"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
)

// videoSummaryCmd returns a command that makes one API call for a video and prints the video in
// the answer.
func videoSummaryCmd(d Deps, api *kit.API, verb, short, method, path string) *cobra.Command {
	return &cobra.Command{Use: verb + " VIDEO", Short: short, Args: cobra.ExactArgs(1),
		Example: fmt.Sprintf("  streamgate video %s hd2k4...\n  streamgate video %[1]s hd2k4... --json   # all fields", verb),
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				path := client.Path(path, args[0])
				if api.JSON {
					var answer map[string]any
					if err := c.Call(cmd.Context(), method, path, nil, &answer); err != nil {
						return err
					}
					if verb == "publish" && answer["gate"] == nil {
						fmt.Fprintf(d.Err, "Nobody can watch %s yet. It is published when it has a gate: streamgate gate set %[1]s gate.json\n", args[0])
					}
					return kit.PrintJSON(d.Out, answer)
				}
				var v model.Video
				if err := c.Call(cmd.Context(), method, path, nil, &v); err != nil {
					return err
				}
				if verb == "publish" && v.WatchURL == "" {
					fmt.Fprintln(d.Err, "Nobody can watch yet, because no edge is running. To add one: streamgate cluster invite --roles edge")
				}
				var files []model.FileStatus
				if len(v.EarlierRoots()) > 0 {
					files, _ = earlier.Files(cmd.Context(), c, args[0]) // a key may lack videos:read
				}
				return printVideo(d.Out, v, files...)
			})
		}}
}

func printVideo(w io.Writer, v model.Video, files ...model.FileStatus) error {
	tw := kit.NewTable(w)
	line := func(name, format string, args ...any) {
		fmt.Fprintf(tw, "%s\t%s\n", name, kit.Printable(fmt.Sprintf(format, args...)))
	}
	line("video", "%s", v.ID)
	line("title", "%s", v.Title)
	line("state", "%s", stateAndNextStep(v))
	if !v.PublishAt.IsZero() {
		line("publish at", "%s", v.PublishAt.Local().Format(time.DateTime+" MST"))
		if v.Announce {
			line("announced", "its link shows title, poster and time")
		}
	}
	if v.WatchURL != "" && (v.State == model.Published || v.Publish && len(v.Gate) > 0) {
		line("watch", "%s", v.WatchURL)
	}
	if v.Manifest != nil {
		line("length", "%v", v.Manifest.Duration.Round(time.Second/10))
		var renditions []string
		for _, r := range v.Manifest.Renditions {
			renditions = append(renditions, r.Name)
		}
		line("renditions", "%s", strings.Join(renditions, ", "))
	}
	if text := describeAV1(v); text != "" {
		line("AV1", "%s", text)
	}
	if text := describeTracing(v); text != "" {
		line("tracing", "%s", text)
	}
	if v.ViewerOverlay {
		line("overlay", "the viewer's address")
	}
	if s := v.Source; s != nil {
		line("source", "%s", describeSource(*s))
		for _, note := range s.Notes {
			line("note", "%s", note)
		}
	}
	if v.Replacement != "" {
		line("new file", "streamgate video progress %s --new-file", v.ID)
	}
	if v.NextGate != nil {
		line("next gate", "admits more viewers once the new file %s is ready; if that was given up, set the gate again", v.NextGate.Replacement)
	}
	for _, f := range files {
		line("earlier file", "%s", earlier.Describe(v.ID, f))
	}
	if len(v.Previous) > 0 {
		until := v.Previous[len(v.Previous)-1].Until.Local().Format(time.DateTime + " MST")
		line("earlier file", "kept for its viewers until %s; to delete it now: streamgate video drop-previous %s", until, v.ID)
	}
	if v.Replaced != nil {
		for _, note := range v.Replaced.Notes {
			line("note", "%s", note)
		}
	}
	if v.Description != "" {
		line("description", "%s", title.Short(strings.Join(strings.Fields(v.Description), " "), kit.TitleWidth))
	}
	if len(v.Chapters) > 0 {
		line("chapters", "%d", len(v.Chapters))
		for _, c := range v.Chapters {
			line("", "%s %s", chapterlist.Clock(c.Start), title.Short(c.Title, kit.TitleWidth))
		}
	}
	if v.Series != "" {
		line("series", "%s", v.Series)
	}
	if v.Trailer != "" {
		line("trailer", "%s", v.Trailer)
	}
	if v.TrailerOf != "" {
		line("opening of", "%s", v.TrailerOf)
	}
	if v.ExternalID != "" {
		line("external id", "%s", v.ExternalID)
	}
	if v.Listed {
		line("listed", "on the home page")
	}
	if len(v.Gate) > 0 {
		line("gate", "streamgate gate show %s", v.ID)
	}
	line("created", "%s", v.CreatedAt.Format(time.DateTime+" MST"))
	return tw.Flush()
}

func describeTracing(v model.Video) string {
	switch {
	case v.Traced && v.Trace:
		return "on"
	case v.Traced:
		return "on, until the file is replaced"
	case v.Trace && v.Manifest != nil:
		return "not for this file: replace it to get marked copies"
	case v.Trace:
		return "on for the next file"
	}
	return ""
}

func describeAV1(v model.Video) string {
	switch s := v.AV1Status; {
	case s.State == model.AV1Ready:
		return fmt.Sprintf("ready; the picture takes %d %% fewer bytes", s.Saving)
	case s.State == model.AV1Failed:
		return "failed: " + s.Reason
	case s.State == "" && v.AV1 != nil && *v.AV1:
		return "follows after H.264"
	}
	return string(v.AV1Status.State)
}

// describeSource describes the uploaded file. The size and rate of a sound recording are those of its card, so they
// are left out.
func describeSource(s model.Source) string {
	if s.Card == nil {
		return fmt.Sprintf("%dx%d pixels, %.4g frames a second, %s, %s", s.Width, s.Height, float64(s.FrameNum)/float64(max(1, s.FrameDen)), s.VideoCodec, kit.Bytes(s.SizeBytes))
	}
	parts := []string{"audio only"}
	if len(s.Audio) > 0 {
		parts = append(parts, s.Audio[0].Codec)
	}
	shown := "shown with its title"
	if s.Card.Cover {
		shown = "shown with its cover"
	}
	return strings.Join(append(parts, kit.Bytes(s.SizeBytes), shown), ", ")
}

// stateAndNextStep writes the state of a video and what is still to do until viewers can
// watch it.
func stateAndNextStep(v model.Video) string {
	state := string(v.State)
	switch {
	case v.State == model.Failed:
		return state + ": " + v.Reason
	case v.State == model.Published:
		return state
	case v.Fetch != nil:
		return state + "; the origin fetches the file from " + v.Fetch.Host
	case v.Playable:
		return state + "; viewers can watch what is ready"
	case v.Publish && len(v.Gate) == 0:
		return state + "; needs a gate before it can be published: streamgate gate set " + string(v.ID) + " gate.json"
	case v.Publish:
		return state + "; will be published when it is ready"
	case v.TrailerOf != "":
		return state + "; will be published with its film, while it is the trailer"
	case v.State == model.Packaged && len(v.Gate) == 0:
		return state + "; next: streamgate gate set " + string(v.ID) + " gate.json"
	case v.State == model.Packaged:
		return state + "; next: streamgate video publish " + string(v.ID)
	}
	return state
}
