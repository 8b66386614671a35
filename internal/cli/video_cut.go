package cli

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/earlier"
	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/chapterlist"
	"github.com/streamgate/streamgate/internal/model"
)

// moment is a flag with a time in a video.
type moment struct {
	seconds float64
	given   bool
	text    string // as it was typed
}

// Set implements pflag.Value.
func (m *moment) Set(text string) error {
	seconds, ok := chapterlist.Seconds(text)
	if d, err := time.ParseDuration(text); !ok && err == nil && d >= 0 {
		seconds, ok = d.Seconds(), true
	}
	if !ok {
		return errors.New("want a time from the start of the video, such as 1:30, 1:02:03.5, 1m30s or 90")
	}
	m.seconds, m.given, m.text = seconds, true, text
	return nil
}

// checkClear refuses a time that may mean minutes or seconds.
func (m *moment) checkClear(flag string) error {
	if asMinutes, asSeconds, isAmbiguous := chapterlist.Ambiguous(m.text); isAmbiguous {
		return kit.Usagef("%s %s is ambiguous: write %s for minutes and seconds, or %s for seconds", flag, m.text, asMinutes, asSeconds)
	}
	return nil
}

// String implements pflag.Value.
func (m *moment) String() string {
	if !m.given {
		return ""
	}
	return chapterlist.Clock(m.seconds)
}

// Type implements pflag.Value.
func (*moment) Type() string { return "time" }

// cutFlags are the flags that trim and clip share.
type cutFlags struct {
	from, to moment
	wait     bool
}

func (f *cutFlags) addTo(cmd *cobra.Command) {
	cmd.Flags().Var(&f.from, "from", "`TIME` of the first frame to keep, such as 1:30 or 1:02:03.5 (default: the start)")
	cmd.Flags().Var(&f.to, "to", "`TIME` at which the kept part ends (default: the end)")
	cmd.Flags().BoolVar(&f.wait, "wait", false, "show progress until the result is ready")
}

// request returns the body of a request, with the times.
func (f *cutFlags) request() (map[string]any, error) {
	if !f.from.given && !f.to.given {
		return nil, kit.Usagef("want --from, --to or both")
	}
	if err := f.from.checkClear("--from"); err != nil {
		return nil, err
	}
	if err := f.to.checkClear("--to"); err != nil {
		return nil, err
	}

	body := map[string]any{"from_seconds": f.from.seconds}
	if f.to.given {
		body["to_seconds"] = f.to.seconds
	}
	return body, nil
}

// describe says how much of v the cut keeps, as in "0:01 of 2:10, from 0:00 to 0:01.3".
func (f *cutFlags) describe(v model.Video) string {
	end := "the end"
	if f.to.given {
		end = f.to.String()
	}
	part := fmt.Sprintf("from %s to %s", chapterlist.Clock(f.from.seconds), end)
	whole, isKnown := lengthToCut(v)
	if !isKnown {
		return "the video " + part
	}

	until := whole
	if f.to.given {
		until = min(whole, f.to.seconds)
	}
	return fmt.Sprintf("%s of %s, %s", chapterlist.RoundedClock(max(0, until-f.from.seconds)), chapterlist.RoundedClock(whole), part)
}

// checkInside refuses a time far outside v before anybody is asked about it. The origin decides the close cases.
func (f *cutFlags) checkInside(v model.Video) error {
	const op, margin = "internal/cli.checkInside", 1 // seconds
	length, isKnown := lengthToCut(v)
	if !isKnown {
		return nil
	}

	if f.from.seconds > length+margin {
		return fault.At(op, fault.Invalid, "--from", "the start is outside the video, which is %s long", chapterlist.Clock(length))
	}
	if f.to.seconds > length+margin {
		return fault.At(op, fault.Invalid, "--to", "the end is outside the video, which is %s long", chapterlist.Clock(length))
	}
	return nil
}

// lengthToCut returns the length of v in seconds. A show has none until its recording is transcoded.
func lengthToCut(v model.Video) (seconds float64, isKnown bool) {
	if v.Manifest == nil || v.Manifest.IsShow() {
		return 0, false
	}
	return v.Manifest.Duration.Seconds(), true
}

// videoForWarnings reads a video, or returns an empty one: a key may lack videos:read, and the change itself reports a
// missing video.
func videoForWarnings(ctx context.Context, c *client.Client, id string) model.Video {
	var v model.Video
	if err := c.Call(ctx, http.MethodGet, client.Path("/v1/videos/%s", id), nil, &v); err != nil {
		return model.Video{}
	}
	return v
}

// trimWarnings says what a trim keeps of v, and what becomes of the old file.
func trimWarnings(v model.Video, f cutFlags, drop bool, choice *bool) []string {
	keep := v.KeepsFile(choice) && (choice != nil || !drop)
	lines := []string{"This keeps " + f.describe(v) + "."}
	switch {
	case keep && drop:
		return append(lines, "The old file is kept for 400 days. Earlier files that you do not keep are deleted, and their copies cannot be traced afterwards.")
	case keep:
		return append(lines, "The old file is kept for 400 days. Until then, 'streamgate video undo' brings it back.")
	case drop && v.Traced:
		return append(lines, "The earlier files are deleted: the trim cannot be undone, and their copies cannot be traced afterwards.")
	case drop:
		return append(lines, "The earlier files are deleted: the trim cannot be undone.")
	}
	lines = append(lines, "For a day, 'streamgate video undo' brings the whole video back.")
	return append(lines, earlier.TracingWarning(v, choice)...)
}

// requestCut calls a route that makes an excerpt. An error about a time names its flag; toFlag is that of the end.
func requestCut(ctx context.Context, c *client.Client, path string, body map[string]any, toFlag string) (made model.Video, err error) {
	err = c.Call(ctx, http.MethodPost, path, body, &made)
	if flag := map[string]string{"/from_seconds": "--from", "/to_seconds": toFlag}[fault.FieldOf(err)]; flag != "" {
		return made, fault.At("internal/cli.requestCut", fault.KindOf(err), flag, "%s", fault.Detail(err))
	}
	return made, err
}

func videoTrimCmd(d Deps, api *kit.API) *cobra.Command {
	var f cutFlags
	var dropPrevious bool
	var keepPrevious *bool
	var confirm *kit.Prompt
	cmd := &cobra.Command{
		Use: "trim VIDEO", Short: "Cut off the beginning or the end of a video; its link stays the same", Args: cobra.ExactArgs(1),
		Long: `Keep only a part of a video. Times are rounded to the nearest frame. Captions and chapters
move along. The video stays as it is until the new file is ready, and if that fails. A poster
or a trailer that shows removed footage is then deleted.

A trim encodes the video again, which costs a little quality. The old file is stored for a day:
viewers can finish it, and 'streamgate video undo' brings it back. A traced file is kept for 400
days, so that its copies can be traced, unless you pass --drop-previous.`,
		Example: "  streamgate video trim hd2k4... --from 4:12 --to 1:31:05 --wait",
		RunE: func(cmd *cobra.Command, args []string) error {
			body, err := f.request()
			if err != nil {
				return err
			}
			body["drop_previous"] = dropPrevious
			if keepPrevious != nil {
				body["keep_previous"] = *keepPrevious
			}
			ctx, id := cmd.Context(), model.VideoID(args[0])
			return api.With(func(c *client.Client) error {
				v := videoForWarnings(ctx, c, args[0])
				if err := f.checkInside(v); err != nil {
					return err
				}

				warnings := append(trimWarnings(v, f, dropPrevious, keepPrevious), earlier.RoomWarning(ctx, c, v)...)
				if err := confirm.Warn(ctx, warnings...); err != nil {
					return err
				}

				next, err := requestCut(ctx, c, client.Path("/v1/videos/%s:trim", args[0]), body, "--to")
				switch {
				case err != nil:
					return err
				case f.wait:
					err = followReplacement(ctx, c, id, next.ID, d.Err)
				default:
					fmt.Fprintf(d.Err, "The video is being trimmed. Follow its progress: streamgate video progress %s --new-file\n", id)
				}
				if err != nil || !api.JSON {
					return err
				}
				return kit.PrintJSON(d.Out, map[string]model.VideoID{"video": id, "replacement": next.ID})
			})
		}}
	f.addTo(cmd)
	cmd.Flags().BoolVar(&dropPrevious, "drop-previous", false, "delete the old file as soon as the new one is ready, which ends its sessions, undo and tracing")
	earlier.KeepFlag(cmd, &keepPrevious)
	confirm = api.Confirming(cmd)
	return cmd
}

func videoClipCmd(d Deps, api *kit.API) *cobra.Command {
	var f cutFlags
	var name, series string
	cmd := &cobra.Command{
		Use: "clip VIDEO", Short: "Make a new draft of a part of a video, or copy it to a series", Args: cobra.ExactArgs(1),
		Long: `Make a new, unpublished video of a part of a video, and print its id. It has the same gate,
offer and sites, and that part's captions and chapters. Times are rounded to the nearest frame.

With --series, it joins that series, and gets its gate and offer instead. Without times, it is
then a copy of the whole video, with the same title, description and poster.`,
		Example: "  streamgate video clip hd2k4... --from 1:30 --to 4:00 --title 'The first knot' --wait\n  streamgate video clip hd2k4... --series 7vq3... --wait",
		RunE: func(cmd *cobra.Command, args []string) error {
			f.from.given = f.from.given || series != "" // a copy needs no times
			body, err := f.request()
			if err != nil {
				return err
			}
			if series != "" {
				body["series"] = series
			}
			if name != "" {
				body["title"] = name
			}
			return api.With(func(c *client.Client) error {
				made, err := requestCut(cmd.Context(), c, client.Path("/v1/videos/%s:clip", args[0]), body, "--to")
				if err != nil {
					return err
				}
				fmt.Fprintf(d.Err, "The clip keeps %s.\n", f.describe(videoForWarnings(cmd.Context(), c, args[0])))
				return printNewVideo(cmd.Context(), d, api, c, made.ID, f.wait)
			})
		}}
	f.addTo(cmd)
	cmd.Flags().StringVar(&series, "series", "", "put the clip into this `SERIES`")
	cmd.Flags().StringVar(&name, "title", "", "`TITLE` of the clip (default: that of the video, with \"(clip)\")")
	return cmd
}

func videoTrailerCmd(d Deps, api *kit.API) *cobra.Command {
	var first moment
	var wait bool
	var confirm *kit.Prompt
	cmd := &cobra.Command{
		Use: "trailer VIDEO --first TIME", Short: "Make a video's first minutes its trailer", Args: cobra.ExactArgs(1),
		Long: `Make a public, unlisted video of the beginning of VIDEO, set it as the trailer, and print its
id. It is published only while VIDEO is published or announced, and is deleted with it or with the
footage that it shows.

Any other public video can be a trailer too: see --trailer of 'video set' and 'series set'.`,
		Example: "  streamgate video trailer hd2k4... --first 3m --wait",
		RunE: func(cmd *cobra.Command, args []string) error {
			if !first.given {
				return kit.Usagef("want --first with the trailer's length, such as 3m")
			}
			if err := first.checkClear("--first"); err != nil {
				return err
			}
			ctx := cmd.Context()
			return api.With(func(c *client.Client) error {
				opening := cutFlags{to: first}
				kept := opening.describe(videoForWarnings(ctx, c, args[0]))
				if err := confirm.Warn(ctx, "The trailer keeps "+kept+", and opens that to everybody."); err != nil {
					return err
				}

				body := map[string]any{"to_seconds": first.seconds}
				made, err := requestCut(ctx, c, client.Path("/v1/videos/%s:makeTrailer", args[0]), body, "--first")
				if err != nil {
					return err
				}
				return printNewVideo(ctx, d, api, c, made.ID, wait)
			})
		}}
	cmd.Flags().Var(&first, "first", "`TIME` at which the trailer ends, such as 3m or 2:30")
	cmd.Flags().BoolVar(&wait, "wait", false, "show progress until the trailer is ready")
	confirm = api.Confirming(cmd)
	return cmd
}
