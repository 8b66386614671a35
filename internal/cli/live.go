package cli

import (
	"cmp"
	"fmt"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
)

func liveCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "live", Short: "Create, start, inspect and end live shows",
		Long: `A show is a video that an encoder, such as OBS or ffmpeg, sends over RTMP. The commands for
videos and gates take its id too. After its end, the same link plays its recording.`,
		Example: "  streamgate live create --title 'Launch day' --gate gate.json\n  streamgate live end hd2k4..."}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	verb := func(name, short, method, suffix string) *cobra.Command {
		return &cobra.Command{Use: name + " VIDEO", Short: short, Args: cobra.ExactArgs(1),
			Example: "  streamgate live " + name + " hd2k4...",
			RunE: func(cmd *cobra.Command, args []string) error {
				return callShow(cmd, d, api, method, client.Path("/v1/shows/%s", args[0])+suffix, nil)
			}}
	}
	list := &cobra.Command{Use: "list", Short: "List the shows", Args: cobra.NoArgs, Example: "  streamgate live list"}
	parent.AddCommand(liveCreateCmd(d, api), kit.ListCmd(api, list, "/v1/shows", "shows", "id", "state", "title"),
		verb("show", "Show its state, what the encoder sends, and why one was refused", http.MethodGet, ""),
		liveSetCmd(d, api),
		verb("start", "End the rehearsal now; a connected encoder goes live", http.MethodPost, ":start"),
		verb("reset-key", "Replace the stream key, which disconnects its encoder", http.MethodPost, ":resetKey"),
		verb("end", "End a show for good; its link then plays the recording", http.MethodPost, ":end"),
		verb("transcode", "Transcode a recording that still plays as it was sent", http.MethodPost, ":transcode"))
	return parent
}

func liveCreateCmd(d Deps, api *kit.API) *cobra.Command {
	var title, gateFile, startsAt, keyOf string
	var listed bool
	cmd := &cobra.Command{Use: "create [TITLE]", Short: "Create a show, and print what its encoder needs",
		Example: "  streamgate live create 'Launch day' --gate gate.json --publish-at '2027-01-15 18:00'\n" +
			"  streamgate live create 'Week 2' --gate gate.json --reuse-key hd2k4... --pause-limit 30m",
		Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if (title == "") == (len(args) == 0) {
				return kit.Usagef("want one title, as the argument or with --title")
			}
			body := showSettings(cmd)
			body["title"] = cmp.Or(append(args, title)...)
			body["listed"] = listed
			if cmd.Flags().Changed("reuse-key") {
				if keyOf == "" {
					return kit.Usagef("--reuse-key: want the id of a show")
				}
				body["reuse_key"] = keyOf
			}
			if gateFile != "" {
				if body["gate"], err = readGate(gateFile); err != nil {
					return err
				}
			}
			if startsAt != "" {
				if body["publish_at"], err = kit.ParseTime("--publish-at", startsAt); err != nil {
					return err
				}
			}
			return callShow(cmd, d, api, http.MethodPost, "/v1/shows", body)
		}}
	cmd.Flags().StringVar(&title, "title", "", "`TITLE` that viewers see")
	cmd.Flags().StringVar(&gateFile, "gate", "", "JSON `FILE` with the gate")
	cmd.Flags().StringVar(&startsAt, "publish-at", "", "`TIME` until which viewers see a countdown, and the encoder rehearses")
	cmd.Flags().BoolVar(&listed, "listed", false, "list the show on the home page of your edges once it begins")
	cmd.Flags().StringVar(&keyOf, "reuse-key", "",
		"take over the stream key of an earlier `SHOW`, and rehearse until the start")
	addShowSettings(cmd)
	return cmd
}

func liveSetCmd(d Deps, api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "set VIDEO", Short: "Change how long a show waits for its encoder, or rehearse first",
		Long: `A new pause limit also applies while the show waits, counted from the beginning of that pause.
To move the start time, use 'streamgate video set VIDEO --publish-at TIME'.`,
		Example: "  streamgate live set hd2k4... --pause-limit 45m", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			body := showSettings(cmd)
			if len(body) == 0 {
				return kit.Usagef("nothing to change: give --pause-limit or --rehearse")
			}
			return callShow(cmd, d, api, http.MethodPatch, client.Path("/v1/shows/%s", args[0]), body)
		}}
	addShowSettings(cmd)
	return cmd
}

func addShowSettings(cmd *cobra.Command) {
	cmd.Flags().Duration("pause-limit", 0, "how long the show waits for its encoder, up to 24h (default: the origin's setting)")
	cmd.Flags().Bool("rehearse", false,
		"keep what the encoder sends from viewers until 'live start', even without a start time")
}

// showSettings returns the fields for the flags of addShowSettings that were given.
func showSettings(cmd *cobra.Command) map[string]any {
	body := map[string]any{}
	if limit := cmd.Flags().Lookup("pause-limit"); limit.Changed {
		body["pause_limit"] = limit.Value.String()
	}
	if rehearse := cmd.Flags().Lookup("rehearse"); rehearse.Changed {
		body["rehearse"] = rehearse.Value.String() == "true"
	}
	return body
}

// callShow makes a call that answers with a show, and prints that.
func callShow(cmd *cobra.Command, d Deps, api *kit.API, method, path string, body any) error {
	return api.With(func(c *client.Client) error {
		var s model.ShowStatus
		if err := c.Call(cmd.Context(), method, path, body, &s); err != nil {
			return err
		}
		if api.JSON {
			return kit.PrintJSON(d.Out, s)
		}
		printShow(d, s)
		return nil
	})
}

func printShow(d Deps, s model.ShowStatus) {
	line := func(name string, values ...string) {
		for _, value := range values {
			if value != "" {
				fmt.Fprintf(d.Out, "%-12s%s\n", name, value)
			}
		}
	}
	line("video", string(s.ID))
	line("title", s.Title)
	line("state", string(s.State))
	line("reason", s.Reason)
	if !s.PublishAt.IsZero() {
		line("starts", s.PublishAt.Local().Format(time.DateTime))
	} else if s.Rehearse {
		line("starts", "with 'streamgate live start "+string(s.ID)+"'")
	}
	if r := s.Rehearsal; r != nil && r.Running {
		line("rehearsal", "running for "+wholeSeconds(r.Seconds)+"; only your team can watch it, in the studio")
	}
	line("watch", s.WatchURL)
	if s.Seconds > 0 {
		line("length", wholeSeconds(s.Seconds))
	}
	if s.Open() && s.PauseLimitSeconds > 0 {
		line("pause limit", wholeSeconds(float64(s.PauseLimitSeconds)))
	}
	if s.PauseSecondsLeft != nil {
		left := wholeSeconds(float64(*s.PauseSecondsLeft))
		line("ends in", left+", unless the encoder returns or you raise the limit with 'live set'")
	}
	if e := s.Encoder; e != nil {
		line("encoder", fmt.Sprintf("%.2f Mbit/s, %s", float64(e.Bitrate)/1e6, e.Codecs))
		if e.FrameRate > 0 {
			line("picture", fmt.Sprintf("%dx%d, %v frames a second, key frames up to %v s apart",
				e.Width, e.Height, e.FrameRate, e.KeyFrameSeconds))
		}
	}
	line("server", s.Servers...)
	line("stream key", s.StreamKey)
	if s.KeyReused {
		line("stream key", "that of the earlier show, so the encoder needs no change")
	}
	if s.Refusal != nil {
		line("refused", s.Refusal.At.Local().Format(time.DateTime)+": "+s.Refusal.Reason)
	}
	line("warning", s.Warnings...)
	if s.StreamKey != "" {
		fmt.Fprintf(d.Err, "\nThe key is shown only now. Paste server and key into OBS (Settings, Stream, Custom), or run:\n"+
			"  ffmpeg -re -i FILE %s %s\n", LiveFlags, cmp.Or(s.RTMPS, s.RTMP))
	}
}

func wholeSeconds(seconds float64) string { return (time.Duration(seconds) * time.Second).String() }

// LiveFlags are the options with which ffmpeg feeds a show.
const LiveFlags = "-c:v libx264 -preset veryfast -tune zerolatency -pix_fmt yuv420p -g 60 -c:a aac -f flv"
