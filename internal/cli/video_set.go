package cli

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/cli/shop"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
)

func videoSetCmd(d Deps, api *kit.API) *cobra.Command {
	var s videoSettings
	var confirm *shop.LossPrompt
	cmd := &cobra.Command{
		Use: "set VIDEO", Short: "Change a video's title, description, chapters and more", Args: cobra.ExactArgs(1),
		Long: `Change a video's metadata. Only the fields you pass are changed. Viewers see the title,
the description and the chapters. --external-id and --metadata are for your own programs.

--chapters reads a file with a line for each chapter, its start and its title, as people
write them under videos:

  0:00 Welcome
  1:30 The first knot

'streamgate video chapters --help' lists the other formats.

--publish-at publishes the video at that time, or as soon as it is ready after it.
With --announce, its link shows the title, the poster and a countdown until then.
--listed puts it on the home page of your edges (https://EDGE/). Everybody sees the
title, poster and rule of a listed video. Who may watch it still depends on its gate.`,
		Example: `  streamgate video set hd2k4... --title 'Launching the boat' --description 'A year of work.'
  streamgate video set hd2k4... --chapters chapters.txt
  streamgate video set hd2k4... --publish-at '2027-01-15 18:00'   # your time zone; 'never' removes it
  streamgate video set hd2k4... --metadata course=7 --metadata draft=   # removes draft
  streamgate video set hd2k4... --listed=false`,
		RunE: func(cmd *cobra.Command, args []string) error {
			change, err := s.change(cmd)
			if err != nil {
				return err
			}
			var chapters chaptersFile
			if s.chapters != "" {
				if chapters, err = openChapters(s.chapters); err != nil {
					return err
				}
			} else if len(change) == 0 {
				return kit.Usagef("nothing to change: want --title, --description, --listed or another flag")
			}
			return api.With(func(c *client.Client) error {
				if s.chapters != "" {
					list, err := chapters.readFor(cmd.Context(), c, args[0])
					if err != nil {
						return err
					}
					kit.PrintNotes(d.Err, list.Notes)
					change["chapters"] = list.Chapters()
				}

				apply := func() error { return changeAndPrintVideo(cmd.Context(), api, c, args[0], change) }
				effect, err := s.effect(cmd.Context(), c, args[0])
				if err != nil { // a key may be allowed to change a video, but not to read it
					return confirm.RunUncounted(cmd.Context(), err, "", apply)
				}
				return confirmChange(cmd.Context(), confirm, c, effect, apply)
			})
		},
	}
	cmd.Flags().StringVar(&s.title, "title", "", "`TITLE` that viewers see")
	cmd.Flags().StringVar(&s.description, "description", "", "`TEXT` about the video")
	cmd.Flags().StringVar(&s.chapters, "chapters", "", "`FILE` with the chapters, - for standard input")
	cmd.Flags().StringVar(&s.publishAt, "publish-at", "", "`TIME` to publish the video, or never")
	cmd.Flags().StringVar(&s.series, "series", "", "put the video into this `SERIES`; empty takes it out")
	cmd.Flags().BoolVar(&s.free, "free", false, "let everybody watch this episode of a gated series; --free=false gives it the series' gate")
	cmd.Flags().StringVar(&s.trailer, "trailer", "", "public `VIDEO` that strangers can watch instead; empty for none")
	cmd.Flags().StringVar(&s.externalID, "external-id", "", "your own `ID` for the video")
	cmd.Flags().StringArrayVar(&s.metadata, "metadata", nil, "`KEY=VALUE` to store; repeat it for several")
	cmd.Flags().BoolVar(&s.listed, "listed", false, "list the video on the home page; --listed=false removes it")
	cmd.Flags().BoolVar(&s.announce, "announce", false, "show title, poster and time at the link of a scheduled video; --announce=false hides them")
	cmd.Flags().BoolVar(&s.av1, "av1", false, "also encode the video's files in AV1; --av1=false deletes its AV1")
	cmd.Flags().BoolVar(&s.trace, "trace", false, "give each wallet a marked copy of the video's next file")
	cmd.Flags().BoolVar(&s.overlay, "viewer-overlay", false, "show each viewer's short address faintly over the picture")
	confirm = shop.ConfirmingLoss(api, cmd)
	return cmd
}

type videoSettings struct {
	title, description, chapters, publishAt, series, trailer, externalID string
	metadata                                                             []string
	listed, announce, av1, free, trace, overlay                          bool
}

// effect returns what the flags do to who may watch a video, and when.
func (s videoSettings) effect(ctx context.Context, c *client.Client, id string) (out shop.Change, err error) {
	out.Videos = []string{id}
	if out.Gate, err = s.nextGate(ctx, c); err != nil {
		return out, err
	}
	if len(out.Gate) > 0 {
		out.Action = "set_gate"
		return out, nil
	}

	if s.publishAt == "" {
		return out, nil
	}
	var v model.Video
	err = c.Call(ctx, http.MethodGet, client.Path("/v1/videos/%s", id), nil, &v)
	out.Action = s.actionOnSchedule(v)
	return out, err
}

// nextGate returns the gate that the video gets; nil if it keeps its own.
func (s videoSettings) nextGate(ctx context.Context, c *client.Client) (json.RawMessage, error) {
	if s.free {
		return []byte(model.PublicGate), nil
	}
	if s.series == "" {
		return nil, nil
	}

	var series struct{ Gate json.RawMessage }
	err := c.Call(ctx, http.MethodGet, client.Path("/v1/series/%s", s.series), nil, &series)
	return series.Gate, err
}

// actionOnSchedule returns what happens to a video that customers are waiting for; empty if nothing does.
func (s videoSettings) actionOnSchedule(v model.Video) string {
	at, _ := kit.ParseTime("--publish-at", s.publishAt) // change has checked it
	switch {
	case v.State == model.Published:
		return ""
	case at == nil && !v.PublishAt.IsZero():
		return "unpublish"
	case at != nil && at.After(v.PublishAt):
		return "postpone"
	}
	return ""
}

// change returns the body of a PATCH with what the flags give, except for the chapters.
func (s videoSettings) change(cmd *cobra.Command) (map[string]any, error) {
	out := map[string]any{}
	for flag, f := range map[string]struct {
		field string
		value any
	}{"title": {"title", s.title}, "description": {"description", s.description}, "series": {"series", s.series},
		"external-id": {"external_id", s.externalID}, "listed": {"listed", s.listed}, "announce": {"announce", s.announce},
		"av1": {"av1", s.av1}, "free": {"free", s.free}, "trailer": {"trailer", s.trailer},
		"trace": {"trace", s.trace}, "viewer-overlay": {"viewer_overlay", s.overlay}} {
		if cmd.Flags().Changed(flag) {
			out[f.field] = f.value
		}
	}
	if _, ok := out["title"]; ok {
		if err := title.Check("--title", s.title); err != nil {
			return nil, kit.Usage(err)
		}
	}
	if s.publishAt != "" {
		at, err := kit.ParseTime("--publish-at", s.publishAt)
		if err != nil {
			return nil, err
		}
		out["publish_at"] = at
	}
	metadata := map[string]any{}
	for _, m := range s.metadata {
		key, value, ok := strings.Cut(m, "=")
		if !ok || key == "" {
			return nil, kit.Usagef("--metadata %q: want KEY=VALUE, or KEY= to remove a key", m)
		}
		if metadata[key] = value; value == "" {
			metadata[key] = nil
		}
	}
	if len(metadata) > 0 {
		out["metadata"] = metadata
	}
	return out, nil
}

func changeVideo(ctx context.Context, c *client.Client, id string, change map[string]any) (v model.Video, err error) {
	return v, c.Call(ctx, http.MethodPatch, client.Path("/v1/videos/%s", id), change, &v)
}

func changeAndPrintVideo(ctx context.Context, api *kit.API, c *client.Client, id string, change map[string]any) error {
	v, err := changeVideo(ctx, c, id, change)
	if err != nil {
		return err
	}
	if api.JSON {
		return kit.PrintJSON(api.Out, v)
	}
	return printVideo(api.Out, v)
}
