package cli

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/earlier"
	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/soundtrack"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
)

func videoReplaceCmd(d Deps, api *kit.API) *cobra.Command {
	var file newFile
	var confirm *kit.Prompt
	cmd := &cobra.Command{
		Use: "replace VIDEO FILE", Short: "Replace a video's file; its link and gate stay the same", Args: cobra.ExactArgs(2),
		Long: `Upload a new file for a video. The old one stays until the new one is ready, and viewers
who are watching it can finish, unless you run 'streamgate video drop-previous'. Captions and
chapters are kept. If the new file has another length, the command says so before it uploads,
and the captions are flagged for review. Viewers do not see what lies after the new end.
A poster or a trailer that was made from the old file is deleted. A wider gate that you set
meanwhile takes effect with the new file.

The old file is stored for a day, in which 'streamgate video undo' brings it back. A traced
file is kept for 400 days, so that its copies can be traced.

A video that has no file, or one that failed, gets FILE as its first. This ends its
unfinished upload. FILE can also be an address, which the origin fetches.`,
		Example: "  streamgate video replace hd2k4... better.mp4",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				ctx := cmd.Context()
				v := videoForWarnings(ctx, c, args[0])
				warnings := append(earlier.TracingWarning(v, file.keepPrevious), earlier.RoomWarning(ctx, c, v)...)
				if err := confirm.Warn(ctx, warnings...); err != nil {
					return err
				}

				file.video, file.path = args[0], args[1]
				to, err := sendReplacement(ctx, d, c, v, file)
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
	audioTracksFlag(cmd, &file.audioTracks)
	earlier.KeepFlag(cmd, &file.keepPrevious)
	confirm = api.Confirming(cmd)
	return cmd
}

// newFile is a file for an existing video.
type newFile struct {
	video, path  string // the path may be an address
	audioTracks  string
	keepPrevious *bool
}

// sendReplacement gives a video a file, and returns the record that has got it. V is from videoForWarnings.
func sendReplacement(ctx context.Context, d Deps, c *client.Client, v model.Video, f newFile) (string, error) {
	if isAddress(f.path) {
		record, err := fetchFile(ctx, d, c, fetchRequest{URL: f.path, Video: f.video, AudioTracks: f.audioTracks, KeepPrevious: f.keepPrevious})
		return string(record), err
	}
	if err := announceReplacement(ctx, c, d.Err, v, f.path); err != nil {
		return "", err
	}
	to, err := findUploadTarget(ctx, c, f)
	if err != nil {
		return "", err
	}
	to.Metadata["filename"] = title.FileName(f.path)
	if f.audioTracks != "" {
		to.Metadata[soundtrack.MetadataKey] = f.audioTracks
	}
	m := newMeter(d.Err)
	defer m.end()
	_, err = c.Upload(ctx, f.path, to.Metadata, m.watch("sent", time.Minute).Moved)
	return to.Video, err
}

// announceReplacement says what a new file means for a video's captions and chapters. It fails only if the origin would
// refuse the file.
func announceReplacement(ctx context.Context, c *client.Client, w io.Writer, v model.Video, file string) error {
	tracks := len(v.TextTracks())
	if v.Manifest == nil || tracks+len(v.Chapters) == 0 {
		return nil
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
		fmt.Fprintf(w, "The captions are kept, and flagged for review: streamgate captions list %s\n", v.ID)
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
func findUploadTarget(ctx context.Context, c *client.Client, f newFile) (to uploadTarget, err error) {
	id := f.video
	path := client.Path("/v1/videos/%s:replace", id)
	if f.keepPrevious != nil {
		path += fmt.Sprint("?keep_previous=", *f.keepPrevious)
	}
	err = c.Call(ctx, http.MethodPost, path, nil, &to)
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
	cmd.Long = `Delete the files that were replaced, and end their sessions. They cannot be brought back with
'streamgate video undo', and their copies cannot be traced afterwards. Files that you keep for
tracing only lose their sessions: see 'streamgate video keep-previous --release'.`
	confirm := api.Confirming(cmd)
	drop := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		var before model.Video
		var files []model.FileStatus
		_ = api.With(func(c *client.Client) (err error) { // a key may lack videos:read
			before = videoForWarnings(cmd.Context(), c, args[0])
			files, err = earlier.Files(cmd.Context(), c, args[0])
			return err
		})
		if err := confirm.Warn(cmd.Context(), earlier.DropWarning(files)...); err != nil {
			return err
		}
		if err := drop(cmd, args); err != nil {
			return err
		}

		for _, kept := range before.Kept {
			fmt.Fprintf(d.Err, "File %d stays stored for tracing. To delete it: streamgate video keep-previous %s --file %[1]d --release\n", kept.File, args[0])
		}
		if before.ID != "" && len(before.EarlierRoots()) == 0 {
			fmt.Fprintf(d.Err, "Nothing to delete: video %s has no earlier file.\n", args[0])
		}
		return nil
	}
	return cmd
}
