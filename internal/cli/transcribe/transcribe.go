// Package transcribe has the commands that generate captions.
package transcribe

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
)

const transcriptionPath = "/v1/videos/%s/transcription"

type output struct{ Out, Err io.Writer }

// Commands returns the subcommands of "streamgate captions".
func Commands(out, errOut io.Writer, api *kit.API) []*cobra.Command {
	d := output{out, errOut}
	cancel := kit.RemoveCmd(api, "cancel VIDEO", "Stop generating a video's captions", "  streamgate captions cancel hd2k4...", transcriptionPath)
	return []*cobra.Command{generateCmd(d, api), statusCmd(d, api), cancel, autoCmd(d, api)}
}

// transcription is how far the generation of a video's captions has come.
type transcription struct {
	State        string    `json:"state"`
	Language     string    `json:"language"`
	RequestedAt  time.Time `json:"requested_at"`
	DoneSeconds  int       `json:"done_seconds"`
	TotalSeconds int       `json:"total_seconds"`
	Reason       string    `json:"reason,omitempty"`
	RetryAt      time.Time `json:"retry_at,omitzero"`
	Captions     string    `json:"captions,omitempty"`
	Notes        []string  `json:"notes,omitempty"`
}

// String describes it in a line, and one more for each note.
func (t transcription) String() string {
	text := t.State
	switch {
	case t.Captions != "":
		text += ": captions " + t.Captions
	case t.State != "done" && t.TotalSeconds > 0:
		text += fmt.Sprintf(", %v of %v", time.Duration(t.DoneSeconds)*time.Second, time.Duration(t.TotalSeconds)*time.Second)
	case t.State == "waiting" && t.Reason == "":
		text += " for the video's file, or for its turn"
	}

	if t.Reason != "" {
		text += ": " + t.Reason
	}
	if !t.RetryAt.IsZero() {
		text += "; next attempt at " + t.RetryAt.Local().Format(time.TimeOnly)
	}
	for _, note := range t.Notes {
		text += "\n" + note
	}
	return text
}

func (t transcription) print(out io.Writer, asJSON bool) error {
	if asJSON {
		return kit.PrintJSON(out, t)
	}
	_, err := fmt.Fprintln(out, t)
	return err
}

func generateCmd(d output, api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "generate VIDEO", Short: "Generate captions from a video's sound", Args: cobra.ExactArgs(1),
		Long: `Send a video's sound to the origin's transcription server, and add the result as automatic captions.
The video need not be ready yet. They replace automatic captions in the same language, and never
a track that was uploaded or corrected. After a failure, the command continues where that was.`,
		Example: "  streamgate captions generate hd2k4... --language en --wait"}
	language := cmd.Flags().String("language", "", "the `LANGUAGE` that is spoken, such as en or pt-BR (required)")
	wait := cmd.Flags().Bool("wait", false, "wait for the result, and fail if it fails")

	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if *language == "" {
			return kit.Usagef("--language is missing: name the language that is spoken, such as en")
		}
		return api.With(func(c *client.Client) error {
			var got transcription
			path := client.Path(transcriptionPath, args...)
			err := c.Call(cmd.Context(), "POST", path, map[string]string{"language": *language}, &got)
			if err == nil && *wait {
				got, err = awaitTranscription(cmd.Context(), c, path, got.Language, d.Err)
			}
			if err != nil {
				return err
			}
			return got.print(d.Out, api.JSON)
		})
	}
	return cmd
}

// awaitTranscription reports each change until the end. It outlasts a restart of the origin.
func awaitTranscription(ctx context.Context, c *client.Client, path, language string, progress io.Writer) (transcription, error) {
	const maxMisses = 60
	for told, misses := "", 0; ; {
		var got transcription
		switch err := c.Call(ctx, "GET", path, nil, &got); {
		case err != nil && fault.KindOf(err) == fault.Unavailable && misses < maxMisses:
			misses++
		case err == nil && got.Language != language:
			return got, fmt.Errorf("a request for %s has followed this one: 'streamgate captions list' shows what was added", got.Language)
		case err != nil || got.State == "done":
			return got, err
		case got.State == "failed":
			return got, fmt.Errorf("%s; run the command again to continue", got.Reason)
		default:
			if now := got.String(); now != told {
				fmt.Fprintln(progress, now)
				told = now
			}
			misses = 0
		}

		select {
		case <-time.After(time.Second):
		case <-ctx.Done():
			return got, errors.New("stopped waiting; the origin goes on until 'streamgate captions cancel'")
		}
	}
}

func statusCmd(d output, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "status VIDEO", Short: "Show how far the generation of a video's captions has come", Args: cobra.ExactArgs(1),
		Example: "  streamgate captions status hd2k4...",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				var got transcription
				if err := c.Call(cmd.Context(), "GET", client.Path(transcriptionPath, args...), nil, &got); err != nil {
					return err
				}
				return got.print(d.Out, api.JSON)
			})
		}}
}

// transcriptionSettings say whether and where captions are generated.
type transcriptionSettings struct {
	Available bool   `json:"available"`
	Host      string `json:"host,omitempty"`
	Model     string `json:"model,omitempty"`
	NewVideos string `json:"new_videos_language,omitempty"`
}

// String describes them in a line.
func (s transcriptionSettings) String() string {
	switch {
	case !s.Available:
		return "no captions are generated: origin.transcription.url is not set"
	case s.NewVideos == "":
		return "captions are generated on request; the sound goes to " + s.Host
	}
	return fmt.Sprintf("all new videos get captions in %s; their sound goes to %s", s.NewVideos, s.Host)
}

func autoCmd(d output, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "auto [LANGUAGE | off]", Short: "Generate captions for all new videos, or show whether they get any",
		Args: cobra.MaximumNArgs(1), Example: "  streamgate captions auto en\n  streamgate captions auto off",
		RunE: func(cmd *cobra.Command, args []string) error {
			method, in := "GET", any(nil)
			switch {
			case len(args) == 1 && strings.EqualFold(args[0], "off"):
				method, in = "PUT", map[string]string{}
			case len(args) == 1:
				method, in = "PUT", map[string]string{"new_videos_language": args[0]}
			}

			return api.With(func(c *client.Client) error {
				var got transcriptionSettings
				if err := c.Call(cmd.Context(), method, "/v1/transcription", in, &got); err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, got)
				}
				_, err := fmt.Fprintln(d.Out, got)
				return err
			})
		}}
}
