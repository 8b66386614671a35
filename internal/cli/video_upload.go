package cli

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/client/resume"
	"github.com/streamgate/streamgate/internal/media/container"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
)

type uploadFlags struct {
	title, gate, audioTracks string
	wait, restart, noCheck   bool
	listed, av1, trace       bool
	av1Given                 bool
	retry                    time.Duration
}

func videoUploadCmd(d Deps, api *kit.API) *cobra.Command {
	var u uploadFlags
	cmd := &cobra.Command{
		Use: "upload FILE...", Short: "Upload videos; continues after an interruption", Args: cobra.MinimumNArgs(1),
		Long: `Upload each file as a new video. The origin checks the beginning and the index of a
file first. If it cannot use the file, the rest is not sent.

A FILE that begins with https:// or http:// is fetched by the origin.

Several files are sent one after the other. Each gets a line with its video and its name,
or with --json an entry in a list. A file that fails does not stop the others.

If the connection is lost, the command keeps trying until it has made no progress for
--retry-for. After that, or if the program or the machine was killed, run the same
command again to continue. The origin keeps what has arrived for origin.upload_ttl
(a day).

Accepted files, with any codec that ffmpeg decodes:
` + acceptedFiles(),
		Example: `  streamgate video upload film.mp4 --title 'My film' --gate gate.json --wait
  streamgate video upload 'https://example.com/film.mp4'
  streamgate video upload lessons/*.mp4 --gate gate.json
  streamgate video upload film.mp4             # interrupted? the same command continues
  streamgate video upload film.mp4 --restart   # start from the beginning`,
		RunE: func(cmd *cobra.Command, args []string) error {
			u.av1Given = cmd.Flags().Changed("av1")
			if err := u.check(len(args)); err != nil {
				return err
			}
			return api.With(func(c *client.Client) error {
				if len(args) > 1 {
					return u.uploadAll(cmd.Context(), d, api, c, args)
				}
				return u.upload(cmd.Context(), d, api, c, args[0])
			})
		},
	}
	cmd.Flags().StringVar(&u.title, "title", "", "`TITLE` that viewers see (default: the file's name without its extension)")
	cmd.Flags().StringVar(&u.gate, "gate", "", "JSON `FILE` with the gate")
	cmd.Flags().BoolVar(&u.listed, "listed", false, "list the video on the home page of your edges")
	cmd.Flags().BoolVar(&u.wait, "wait", false, "show progress until the video is packaged")
	cmd.Flags().BoolVar(&u.restart, "restart", false, "send the whole file again, including what has already arrived")
	cmd.Flags().BoolVar(&u.noCheck, "no-check", false, "send the file without asking the origin first whether it accepts it")
	cmd.Flags().BoolVar(&u.av1, "av1", false, "also encode in AV1, which needs fewer bytes (default: origin.av1)")
	cmd.Flags().BoolVar(&u.trace, "trace", false, "give each wallet a marked copy, so that a leak can be traced; doubles encoding and storage")
	audioTracksFlag(cmd, &u.audioTracks)
	retryFlag(cmd, &u.retry)
	return cmd
}

func retryFlag(cmd *cobra.Command, retry *time.Duration) {
	cmd.Flags().DurationVar(retry, "retry-for", 2*time.Minute, "how long to keep retrying without progress")
}

func acceptedFiles() string {
	var out strings.Builder
	for _, c := range container.All() {
		what := c.Name
		if c.Sound {
			what += ", audio only"
		}
		fmt.Fprintf(&out, "  %-36s .%s\n", what, strings.Join(c.Endings, " ."))
	}
	return strings.TrimRight(out.String(), "\n")
}

// check reports wrong flags before the first upload starts.
func (u uploadFlags) check(files int) error {
	switch {
	case files > 1 && u.title != "":
		return kit.Usagef("--title is for one file: without it, each video is named after its file")
	case files > 1 && u.gate == "-":
		return kit.Usagef("--gate - is for one file: save the gate to a file")
	}
	if u.title != "" {
		if err := title.Check("--title", u.title); err != nil {
			return kit.Usage(err)
		}
	}
	if u.gate == "" || u.gate == "-" {
		return nil
	}
	_, err := readGate(u.gate)
	return err
}

func (u uploadFlags) upload(ctx context.Context, d Deps, api *kit.API, c *client.Client, file string) error {
	id, err := u.send(ctx, d, api, c, file)
	if err != nil {
		return err
	}
	return printNewVideo(ctx, d, api, c, id, u.wait)
}

// printNewVideo prints the id of a video that is being processed: at once, or when it is ready.
func printNewVideo(ctx context.Context, d Deps, api *kit.API, c *client.Client, id model.VideoID, wait bool) error {
	if wait {
		if err := awaitPackaged(ctx, d, c, id, d.Err); err != nil {
			return err
		}
	}
	return api.Print(map[string]string{"video": string(id)}, id)
}

// send makes a video of a file, or continues its upload.
func (u uploadFlags) send(ctx context.Context, d Deps, api *kit.API, c *client.Client, file string) (model.VideoID, error) {
	if isAddress(file) {
		return u.fetch(ctx, d, c, file)
	}
	m := newMeter(d.Err)
	record, err := openRecord(d, api, file)
	if err != nil {
		m.say("this upload cannot be resumed if the command is killed: " + message(err))
	}
	defer record.Close() // an upload works without its record
	id, err := c.SendFile(ctx, client.Sending{File: file, Name: title.FileName(file), Title: cmp.Or(u.title, title.FromFile(file)), Record: record, Restart: u.restart, NoCheck: u.noCheck,
		AudioTracks: u.audioTracks,
		Ready: func(ctx context.Context, id model.VideoID) error {
			if u.listed {
				if _, err := changeVideo(ctx, c, string(id), map[string]any{"listed": true}); err != nil {
					return fmt.Errorf("the file was not sent, because its video cannot be listed: %w", err)
				}
			}
			if u.av1Given {
				if _, err := changeVideo(ctx, c, string(id), map[string]any{"av1": u.av1}); err != nil {
					return fmt.Errorf("the file was not sent, because --av1 cannot be set: %w", err)
				}
			}
			if u.gate != "" {
				if err := setGate(ctx, d, c, nil, string(id), u.gate); err != nil {
					return fmt.Errorf("the file was not sent, because its gate cannot be set: %w", err)
				}
			}
			if u.trace { // after the gate, which must not be public
				if _, err := changeVideo(ctx, c, string(id), map[string]any{"trace": true}); err != nil {
					return fmt.Errorf("the file was not sent, because --trace cannot be set: %w", err)
				}
			}
			return nil
		}}, m.watch("sent", u.retry))
	m.end()
	if err != nil {
		return "", err
	}
	if err := record.Delete(); err != nil {
		m.say(message(err))
	}
	return id, nil
}

// openRecord opens the record of an earlier, interrupted upload of the file.
func openRecord(d Deps, api *kit.API, file string) (*resume.Record, error) {
	folder, err := resume.Folder(d.Environ)
	if err != nil {
		return nil, err
	}
	return resume.Open(folder, api.Server, file)
}
