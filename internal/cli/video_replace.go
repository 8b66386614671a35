package cli

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/soundtrack"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
)

func videoReplaceCmd(d Deps, api *kit.API) *cobra.Command {
	var audioTracks string
	cmd := &cobra.Command{
		Use: "replace VIDEO FILE", Short: "Replace a video's file; its link and gate stay the same", Args: cobra.ExactArgs(2),
		Long: `Upload a new file for a video. The old one stays until the new one is ready, and viewers
who are watching it can finish, unless you run 'streamgate video drop-previous'. Captions and
chapters are kept. If the new file has another length, the command says so before it uploads,
and the captions are flagged for review. Viewers do not see what lies after the new end.
A poster that you chose stays too, even if it is a frame of the old file.

A video that has no file, or one that failed, gets FILE as its first. This ends its
unfinished upload. FILE can also be an address, which the origin fetches.`,
		Example: "  streamgate video replace hd2k4... better.mp4",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				to, err := sendReplacement(cmd.Context(), d, c, args[0], args[1], audioTracks)
				if err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, map[string]string{"video": to})
				}
				next, flag := "The new file replaces the old one when it is ready.", " --new-file"
				if to == args[0] {
					next, flag = "The video has its file.", ""
				}
				fmt.Fprintf(d.Err, "%s Follow its progress: streamgate video progress %s%s\n", next, args[0], flag)
				return nil
			})
		}}
	audioTracksFlag(cmd, &audioTracks)
	return cmd
}

// sendReplacement gives a video a file, which may be an address. It returns the record that has got it.
func sendReplacement(ctx context.Context, d Deps, c *client.Client, id, file, audioTracks string) (string, error) {
	if isAddress(file) {
		record, err := fetchFile(ctx, d, c, fetchRequest{URL: file, Video: id, AudioTracks: audioTracks})
		return string(record), err
	}
	if err := announceReplacement(ctx, c, d.Err, id, file); err != nil {
		return "", err
	}
	to, err := findUploadTarget(ctx, c, id)
	if err != nil {
		return "", err
	}
	to.Metadata["filename"] = title.FileName(file)
	if audioTracks != "" {
		to.Metadata[soundtrack.MetadataKey] = audioTracks
	}
	m := newMeter(d.Err)
	defer m.end()
	_, err = c.Upload(ctx, file, to.Metadata, m.watch("sent", time.Minute).Moved)
	return to.Video, err
}

// announceReplacement says what a new file means for a video's captions and chapters. It fails only if the origin would
// refuse the file.
func announceReplacement(ctx context.Context, c *client.Client, w io.Writer, id, file string) error {
	var v model.Video
	unread := c.Call(ctx, http.MethodGet, client.Path("/v1/videos/%s", id), nil, &v) // a key may lack videos:read
	tracks := len(v.TextTracks())
	if unread != nil || v.Manifest == nil || tracks+len(v.Chapters) == 0 {
		return nil //nolint:nilerr // the replacement itself reports a missing video
	}
	length, err := c.Length(ctx, file)
	old := v.Manifest.Duration
	switch {
	case err != nil:
		return err
	case length == 0:
		fmt.Fprintln(w, "Captions and chapters are kept. If the new file has another length, check that they still fit.")
		return nil
	case (length - old).Abs() <= time.Second:
		return nil
	}
	fmt.Fprintf(w, "The new file lasts %s, the old one %s.\n", length.Round(time.Second), old.Round(time.Second))
	if tracks > 0 {
		fmt.Fprintf(w, "The captions are kept, and flagged for review: streamgate captions list %s\n", id)
	}
	v.Manifest.Duration = length
	if late := len(v.Chapters) - len(v.ChaptersShown()); late > 0 {
		fmt.Fprintf(w, "The chapters are kept, but viewers will not see those after the new end (%d of %d).\n", late, len(v.Chapters))
	} else if len(v.Chapters) > 0 {
		fmt.Fprintln(w, "The chapters are kept: check that they still fit.")
	}
	return nil
}

// printNewFile says that a video has its new file, and what the creator should check.
func printNewFile(w io.Writer, id model.VideoID, r *model.Replaced) {
	fmt.Fprintf(w, "Video %s has its new file.\n", id)
	for _, note := range r.Notes {
		fmt.Fprintln(w, "note:", kit.Printable(note))
	}
}

// uploadTarget is the record that receives a file, and the metadata with which an upload names it.
type uploadTarget struct {
	Video    string            `json:"video"`
	Metadata map[string]string `json:"metadata"`
}

// findUploadTarget starts a replacement. For a video without a usable file it returns the video itself.
func findUploadTarget(ctx context.Context, c *client.Client, id string) (to uploadTarget, err error) {
	err = c.Call(ctx, http.MethodPost, client.Path("/v1/videos/%s:replace", id), nil, &to)
	if err == nil || fault.KindOf(err) != fault.Conflict {
		return to, err
	}
	var v model.Video
	if err := c.Call(ctx, http.MethodGet, client.Path("/v1/videos/%s", id), nil, &v); err != nil {
		return to, err
	}
	if v.State != model.Created && v.State != model.Uploading && v.State != model.Failed {
		return to, err
	}
	return uploadTarget{Video: id, Metadata: map[string]string{"video": id}}, nil
}

func videoDropPreviousCmd(d Deps, api *kit.API) *cobra.Command {
	cmd := videoSummaryCmd(d, api, "drop-previous", "Delete the files that were replaced, and end their sessions", "POST", "/v1/videos/%s:dropPrevious")
	cmd.Long = `Delete the files that were replaced, and end their sessions. A poster that you chose stays,
even if it is a frame of a deleted file: change it with 'streamgate video poster'.`
	drop := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		var before model.Video
		unread := api.With(func(c *client.Client) error { // a key may lack videos:read
			return c.Call(cmd.Context(), http.MethodGet, client.Path("/v1/videos/%s", args[0]), nil, &before)
		})
		if err := drop(cmd, args); err != nil {
			return err
		}
		if unread == nil && len(before.Previous) == 0 {
			fmt.Fprintf(d.Err, "Nothing to delete: video %s has no earlier file.\n", args[0])
		}
		return nil
	}
	return cmd
}
