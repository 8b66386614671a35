package earlier

import (
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// KeepCmd returns the command 'video keep-previous'.
func KeepCmd(api *kit.API) *cobra.Command {
	var number int
	var release bool
	var confirm *kit.Prompt
	cmd := &cobra.Command{
		Use: "keep-previous VIDEO", Short: "Keep an earlier file of a traced video, so that its copies can be traced", Args: cobra.ExactArgs(1),
		Long: `Keep an earlier file of a traced video for 400 days instead of one. Its copies can be traced
while it is stored. Its viewers still lose it after a day. A video can keep 5 files.

With --release, the file is deleted as if it had never been kept, which may be at once.`,
		Example: "  streamgate video keep-previous hd2k4...\n  streamgate video keep-previous hd2k4... --file 1 --release",
		RunE: func(cmd *cobra.Command, args []string) error {
			if release && number == 0 {
				return kit.Usagef("want --file with the number of the file to release: see 'streamgate video show %s'", args[0])
			}
			return api.With(func(c *client.Client) error {
				if release {
					return releaseFile(cmd, api, c, confirm, args[0], number)
				}
				return keepFile(cmd, api, c, args[0], number)
			})
		}}
	cmd.Flags().IntVar(&number, "file", 0, "`NUMBER` of the earlier file, from 'video show' (default: the newest)")
	cmd.Flags().BoolVar(&release, "release", false, "stop keeping the file")
	confirm = api.Confirming(cmd)
	return cmd
}

func keepFile(cmd *cobra.Command, api *kit.API, c *client.Client, id string, number int) error {
	if number == 0 {
		files, err := Files(cmd.Context(), c, id)
		if err != nil {
			return err
		}
		if len(files) == 0 {
			return fault.New("internal/cli/earlier.keepFile", fault.Conflict, "nothing to keep: video %s has no earlier file", id)
		}
		number = files[0].File
	}

	v, err := post(cmd, api, c, client.Path("/v1/videos/%s:keepFile", id), map[string]int{"file": number})
	if err != nil || api.JSON {
		return err
	}
	if i := slices.IndexFunc(v.Kept, func(k model.KeptFile) bool { return k.File == number }); i >= 0 {
		fmt.Fprintf(cmd.OutOrStdout(), "File %d is kept until %s.\n", number, date(v.Kept[i].Until))
	}
	return nil
}

func releaseFile(cmd *cobra.Command, api *kit.API, c *client.Client, confirm *kit.Prompt, id string, number int) error {
	warning := fmt.Sprintf("File %d is deleted once its viewers have had their day, which may be now. "+
		"It cannot be brought back, and its copies cannot be traced afterwards.", number)
	if err := confirm.Warn(cmd.Context(), warning); err != nil {
		return err
	}

	_, err := post(cmd, api, c, client.Path("/v1/videos/%s:releaseFile", id), map[string]int{"file": number})
	if err == nil && !api.JSON {
		fmt.Fprintf(cmd.OutOrStdout(), "File %d is not kept.\n", number)
	}
	return err
}
