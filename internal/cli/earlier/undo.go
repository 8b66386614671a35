package earlier

import (
	"fmt"
	"net/http"
	"slices"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/chapterlist"
	"github.com/streamgate/streamgate/internal/model"
)

// UndoCmd returns the command 'video undo'.
func UndoCmd(api *kit.API) *cobra.Command {
	var u model.Undo
	var confirm *kit.Prompt
	cmd := &cobra.Command{
		Use: "undo VIDEO", Short: "Bring back the file from before a trim or a replacement", Args: cobra.ExactArgs(1),
		Long: `Bring back the file that the last trim or replacement replaced, with the captions and chapters
that it had. Nothing is encoded. This works while that file is stored, usually for a day:
'streamgate video show' says until when. The gate, the title and a chosen poster stay as they are.

The current file becomes an earlier one. Its viewers can finish it, and its copies can be traced,
for a day. A second undo is refused: to go further back, or forward again, pass --file.`,
		Example: "  streamgate video undo hd2k4...\n  streamgate video undo hd2k4... --file 1",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				if err := confirmUndo(cmd, c, confirm, args[0], &u); err != nil {
					return err
				}

				v, err := post(cmd, api, c, client.Path("/v1/videos/%s:undo", args[0]), u)
				if fault.FieldOf(err) == "/use_current_gate" {
					return fault.At("internal/cli/earlier.undo", fault.KindOf(err), "--use-current-gate", "%s", fault.Detail(err))
				}
				if err != nil || api.JSON {
					return err
				}

				out := cmd.OutOrStdout()
				fmt.Fprintf(out, "Video %s has its earlier file again, and lasts %s.\n", v.ID, chapterlist.RoundedClock(v.Manifest.Duration.Seconds()))
				for _, note := range v.Replaced.Notes {
					fmt.Fprintln(out, "note:", kit.Printable(note))
				}
				return nil
			})
		}}
	cmd.Flags().IntVar(&u.File, "file", 0, "`NUMBER` of the earlier file, from 'video show' (default: the one that was replaced last)")
	cmd.Flags().BoolVar(&u.UseCurrentGate, "use-current-gate", false, "accept that the gate has changed since that file was replaced")
	KeepFlag(cmd, &u.KeepPrevious)
	confirm = api.Confirming(cmd)
	return cmd
}

// confirmUndo says what an undo changes, and completes the request with what the creator has agreed to.
func confirmUndo(cmd *cobra.Command, c *client.Client, confirm *kit.Prompt, id string, u *model.Undo) error {
	ctx := cmd.Context()
	var v model.Video
	if unread := c.Call(ctx, http.MethodGet, client.Path("/v1/videos/%s", id), nil, &v); unread != nil {
		return nil //nolint:nilerr // a key may lack videos:read, and the undo itself reports a missing video
	}
	files, err := Files(ctx, c, id)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(files, func(f model.FileStatus) bool { return f.File == u.File || (u.File == 0 && f.IsDefault) })
	if i < 0 {
		return nil // the origin says why
	}

	f := files[i]
	lines := []string{fmt.Sprintf("This brings back %s in place of the current one (%s).", name(f), chapterlist.RoundedClock(v.Manifest.Duration.Seconds()))}
	for _, warning := range f.UndoWarnings {
		lines = append(lines, "warning: "+warning)
	}
	lines = append(lines, TracingWarning(v, u.KeepPrevious)...)

	u.File = f.File
	u.UseCurrentGate = u.UseCurrentGate || (f.GateChanged && confirm.IsWanted())
	return confirm.Warn(ctx, lines...)
}
