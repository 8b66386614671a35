package cli

import (
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/site"
)

func videoSitesCmd(d Deps, api *kit.API) *cobra.Command {
	var add, remove []string
	var all bool
	cmd := &cobra.Command{
		Use: "sites [VIDEO]", Short: "Choose the websites whose pages may show a video", Args: cobra.MaximumNArgs(1),
		Long: `Show and change the websites whose pages may show a video with <streamgate-player> or in
a frame. --all is the list for all of your videos at this origin, now and later. Without
--add and --remove, the command only prints the sites.

The video's gate still decides who may watch. If you remove a site, the video stops there
at once; viewers can continue on the video's own page.`,
		Example: `  streamgate video sites hd2k4... --add https://blog.example.org
  streamgate video sites hd2k4... --remove https://blog.example.org
  streamgate video sites --all --add https://school.example.org
  streamgate video sites hd2k4...`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if all == (len(args) == 1) {
				return kit.Usagef("want either a VIDEO or --all")
			}
			more, err := parseSites("--add", add)
			if err != nil {
				return err
			}
			less, err := parseSites("--remove", remove)
			if err != nil {
				return err
			}
			path := "/v1/sites"
			if !all {
				path = client.Path("/v1/videos/%s/sites", args[0])
			}
			return api.With(func(c *client.Client) error {
				var now struct {
					Sites     []model.Site `json:"sites"`
					AllVideos []model.Site `json:"all_videos,omitempty"`
				}
				if err := c.Call(cmd.Context(), "GET", path, nil, &now); err != nil {
					return err
				}
				for _, s := range less {
					if !slices.Contains(now.Sites, s) {
						return kit.Usagef("%s is not on the list%s", s, hintAll(slices.Contains(now.AllVideos, s)))
					}
				}
				if len(more)+len(less) > 0 {
					next := site.Join(slices.DeleteFunc(now.Sites, func(s model.Site) bool { return slices.Contains(less, s) }), more)
					if err := c.Call(cmd.Context(), "PUT", path, map[string][]model.Site{"sites": next}, &now); err != nil {
						return err
					}
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, now)
				}
				for _, s := range now.Sites {
					fmt.Fprintln(d.Out, s)
				}
				for _, s := range now.AllVideos {
					fmt.Fprintln(d.Out, s, "(all videos)")
				}
				return nil
			})
		}}
	cmd.Flags().StringSliceVar(&add, "add", nil, "allow the `SITE`; repeat it for several")
	cmd.Flags().StringSliceVar(&remove, "remove", nil, "no longer allow the `SITE`")
	cmd.Flags().BoolVar(&all, "all", false, "the list for all of your videos")
	return cmd
}

func hintAll(common bool) string {
	if common {
		return ": it is allowed for all videos, see --all"
	}
	return ""
}

func parseSites(flag string, list []string) ([]model.Site, error) {
	out := make([]model.Site, 0, len(list))
	for _, s := range list {
		one, err := site.Parse(s)
		if err != nil {
			return nil, kit.Usagef("%s: %s", flag, fault.Detail(err))
		}
		out = append(out, one)
	}
	return out, nil
}
