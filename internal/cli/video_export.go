package cli

import (
	"fmt"
	"net/url"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/media/title"
)

func videoExportCmd(d Deps, api *kit.API) *cobra.Command {
	var out, to string
	var keys bool
	var retry time.Duration
	cmd := &cobra.Command{
		Use: "export VIDEO", Short: "Save a packaged video, still encrypted, as a CAR file", Args: cobra.ExactArgs(1),
		Long: `Save a packaged video as a CAR file: title, gate, manifest and the encrypted content.
Nobody can watch it without its content keys. --with-keys adds them, sealed so that only
one origin can open them: this one, for a backup, or the one that --to names. That origin
must be listed in origin.key_recipients.

If the download is interrupted, run the same command again to continue; what has arrived
is in FILE.part. The download starts over if the title or the gate has changed and, with
--with-keys, if the origin was restarted.`,
		Example: `  streamgate video export hd2k4... -o film.car
  streamgate video export hd2k4... -o film.car       # interrupted? the same command continues
  streamgate video export hd2k4... -o film.car --with-keys --to sgk1...`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if to != "" && !keys {
				return kit.Usagef("--to needs --with-keys")
			}
			if out == "" {
				out = title.FileName(args[0]) + ".car"
			}
			q := url.Values{}
			if keys {
				q.Set("keys", "true")
			}
			if to != "" {
				q.Set("recipient", to)
			}
			return api.With(func(c *client.Client) error {
				path := client.Path("/v1/videos/%s/archive", args[0]) + "?" + q.Encode()
				m := newMeter(d.Err)
				err := c.Download(cmd.Context(), path, out, m.watch("exported", retry))
				m.end()
				if err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, map[string]string{"file": out})
				}
				fmt.Fprintln(d.Out, out)
				return nil
			})
		}}
	cmd.Flags().StringVarP(&out, "out", "o", "", "`FILE` to write (default: VIDEO.car)")
	cmd.Flags().BoolVar(&keys, "with-keys", false, "include the content keys, sealed for one origin")
	retryFlag(cmd, &retry)
	cmd.Flags().StringVar(&to, "to", "", "origin that can open the keys: the `RECIPIENT` that 'streamgate video recipient' prints there")
	return cmd
}
