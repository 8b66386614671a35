// Package earlier has the commands about the files that a trim or a replacement has replaced, and the warnings of the
// commands that replace or delete a file. The origin decides what is possible.
package earlier

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/media/chapterlist"
	"github.com/streamgate/streamgate/internal/model"
)

// Files returns the earlier files of a video, newest first.
func Files(ctx context.Context, c *client.Client, id string) ([]model.FileStatus, error) {
	var list struct{ Files []model.FileStatus }
	err := c.Call(ctx, http.MethodGet, client.Path("/v1/videos/%s/earlier_files", id), nil, &list)
	return list.Files, err
}

// Describe says what a creator can still do with an earlier file of a video, and until when.
func Describe(id model.VideoID, f model.FileStatus) string {
	possible := "can be brought back"
	if f.Kept {
		possible = "is kept: it can be traced and brought back"
	} else if f.Traced {
		possible = "can be traced and brought back"
	}

	command := "streamgate video undo " + string(id)
	if !f.IsDefault {
		command += fmt.Sprintf(" --file %d", f.File)
	}
	until := date(f.StoredUntil)
	if f.DeletedNext {
		until += ", or the next change"
	}
	return fmt.Sprintf("%s %s until %s: %s", name(f), possible, until, command)
}

func name(f model.FileStatus) string {
	return fmt.Sprintf("file %d (%s)", f.File, chapterlist.RoundedClock(f.Seconds))
}

func date(t time.Time) string { return t.Local().Format(time.DateTime + " MST") }

// KeepFlag adds --keep-previous to a command that replaces a file. Without the flag, keep stays nil.
func KeepFlag(cmd *cobra.Command, keep **bool) {
	usage := "keep the replaced file of a traced video for 400 days, so that its copies can be traced (the default; =false stores it for a day)"
	cmd.Flags().BoolFunc("keep-previous", usage, func(text string) error {
		choice, err := strconv.ParseBool(text)
		*keep = &choice
		return err
	})
}

// TracingWarning warns if the file of v cannot be kept for tracing, and the creator has not chosen what becomes of it.
func TracingWarning(v model.Video, keep *bool) []string {
	if !v.Traced || keep != nil || len(v.Kept) < model.MaxKept {
		return nil
	}
	return []string{"This video already keeps as many files as it can, so copies of its current file can be traced for only a day more. " +
		"To make room: streamgate video keep-previous " + string(v.ID) + " --file NUMBER --release"}
}

// RoomWarning names the earlier file that a new file for v would delete, if any.
func RoomWarning(ctx context.Context, c *client.Client, v model.Video) []string {
	if len(v.Previous) == 0 {
		return nil
	}

	files, _ := Files(ctx, c, string(v.ID)) // a key may lack videos:read
	i := slices.IndexFunc(files, func(f model.FileStatus) bool { return f.DeletedNext })
	if i < 0 {
		return nil
	}

	remedy := fmt.Sprintf("The video has no room for another earlier file. To go back to that one instead: streamgate video undo %s --file %d",
		v.ID, files[i].File)
	lines := append(DropWarning(files[i:i+1]), remedy)
	if files[i].Traced {
		lines = append(lines, fmt.Sprintf("To keep it: streamgate video keep-previous %s --file %d", v.ID, files[i].File))
	}
	return lines
}

// DropWarning says what deleting the earlier files of v ends.
func DropWarning(files []model.FileStatus) (lines []string) {
	for _, f := range files {
		switch {
		case f.Kept:
		case f.Traced:
			lines = append(lines, fmt.Sprintf("This deletes %s. It cannot be brought back, and its copies cannot be traced afterwards.", name(f)))
		default:
			lines = append(lines, fmt.Sprintf("This deletes %s. It cannot be brought back afterwards.", name(f)))
		}
	}
	return lines
}

// post makes a change, and prints the changed video if the caller wants JSON.
func post(cmd *cobra.Command, api *kit.API, c *client.Client, path string, body any) (model.Video, error) {
	var answer json.RawMessage
	var v model.Video
	if err := c.Call(cmd.Context(), http.MethodPost, path, body, &answer); err != nil {
		return v, err
	}
	if err := json.Unmarshal(answer, &v); err != nil {
		return v, err
	}

	if api.JSON {
		return v, kit.PrintJSON(cmd.OutOrStdout(), answer)
	}
	return v, nil
}
