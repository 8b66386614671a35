package cli

import (
	"context"
	"fmt"
	"io"
	"net/http"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/soundtrack"
	"github.com/streamgate/streamgate/internal/model"
)

func audioTracksFlag(cmd *cobra.Command, choice *string) {
	const usage = "`HOW` to use the sound tracks: auto, mix, separate (viewers choose), or the tracks to mix, such as 1,3"
	cmd.Flags().Func("audio-tracks", usage, func(text string) error {
		if _, err := soundtrack.ParseChoice(text); err != nil {
			return kit.Usagef("%s", fault.Detail(err))
		}
		*choice = text
		return nil
	})
}

// awaitPackaged shows a video's progress, and then on d.Err what became of its file.
func awaitPackaged(ctx context.Context, d Deps, c *client.Client, id model.VideoID, progress io.Writer) error {
	if err := showProgress(ctx, c, id, progress); err != nil {
		return err
	}
	var v model.Video
	if c.Call(ctx, http.MethodGet, client.Path("/v1/videos/%s", string(id))+"?fields=source", nil, &v) == nil {
		printSourceNotes(d.Err, v.Source) // the video is packaged even if they cannot be read
	}
	return nil
}

func printSourceNotes(w io.Writer, s *model.Source) {
	if s == nil {
		return
	}
	for _, note := range s.Notes {
		fmt.Fprintln(w, "note:", kit.Printable(note))
	}
	if len(s.Audio) > 1 {
		fmt.Fprintln(w, "To use the sound tracks differently, run 'streamgate video replace' with --audio-tracks.")
	}
}
