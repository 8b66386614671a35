package cli

import (
	"fmt"
	"io"
	"net/url"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
)

func analyticsCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "analytics", Short: "Show viewers, plays and watch time, or export them as CSV",
		Example: "  streamgate analytics show\n  streamgate analytics export --by video --days 365 -o videos.csv"}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	parent.AddCommand(analyticsShowCmd(d, api), analyticsExportCmd(d, api))
	return parent
}

// analyticsFlags adds the flags for a period and an order to a command. The returned function gives its query.
func analyticsFlags(cmd *cobra.Command, own, ownUsage string) (query func(args []string) string) {
	params := url.Values{}
	for name, usage := range map[string]string{
		"days": "the last `N` days, including today: 1 to 400 (default 28)", "from": "the first `DAY`, such as 2027-01-01",
		"to": "the last `DAY` (default: today)", "order": "rank videos by this `FIGURE`: watch_time (default) or plays", own: ownUsage,
	} {
		cmd.Flags().Var(kit.Param(params, name), name, usage)
	}
	return func(args []string) string {
		if len(args) > 0 {
			params.Set("video", args[0])
		}
		return params.Encode()
	}
}

func analyticsShowCmd(d Deps, api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "show [VIDEO]", Short: "Show the analytics of the library, or of one video", Args: cobra.MaximumNArgs(1),
		Long: `Show viewers, plays and watch time by day, region and device, and the most watched videos.
A play is one admitted session. Viewers are different wallets. Days begin at 00:00 UTC.`,
		Example: "  streamgate analytics show --days 7\n  streamgate analytics show hd2k4... --from 2027-01-01 --to 2027-01-31"}
	query := analyticsFlags(cmd, "top", "list `N` videos: 1 to 100 (default 10)")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return api.With(func(c *client.Client) error {
			var a model.Analytics
			if err := c.Call(cmd.Context(), "GET", "/v1/statistics?"+query(args), nil, &a); err != nil {
				return err
			}
			if api.JSON {
				return kit.PrintJSON(d.Out, a)
			}
			if a.Importing {
				fmt.Fprintln(d.Err, "The statistics of an earlier release are still being added.")
			}
			if a.EarlierUntil != "" {
				fmt.Fprintf(d.Err, "An earlier release counted until %s: without regions and devices, and one play for each viewer, video and day.\n", kit.Printable(a.EarlierUntil))
			}
			return printAnalytics(d.Out, a)
		})
	}
	return cmd
}

// printAnalytics prints the totals, and a table for each breakdown. Days on which nobody watched are left out.
func printAnalytics(w io.Writer, a model.Analytics) error {
	tw := kit.NewTable(w)
	head := func(name string) { fmt.Fprintf(tw, "%s\tVIEWERS\tPLAYS\tWATCH TIME\n", kit.Printable(name)) }
	line := func(name string, viewers any, plays, seconds uint64) {
		fmt.Fprintf(tw, "%s\t%v\t%d\t%d:%02d:%02d\n", kit.Printable(name), viewers, plays, seconds/3600, seconds/60%60, seconds%60)
	}
	figures := func(name string, f model.Figures) { line(name, f.Viewers, f.Plays, f.WatchSeconds) }
	section := func(name string) {
		fmt.Fprintln(tw)
		head(name)
	}
	head("PERIOD (" + a.TimeZone + ")")
	figures(a.From+" to "+a.To, a.Totals)
	if n := a.Access; n != (model.AccessFigures{}) {
		fmt.Fprintf(tw, "\nREFUSED\tCAME BACK WITH A PASS\tCUT OFF\n%d\t%d\t%d\n", n.Refused, n.CameBack, n.CutOff)
	}
	if a.Totals == (model.Figures{}) {
		return tw.Flush()
	}
	section("DAY")
	for _, day := range a.ByDay {
		if day.Figures != (model.Figures{}) {
			figures(day.Day, day.Figures)
		}
	}
	section("REGION")
	for _, r := range a.ByRegion {
		figures(r.Region, r.Figures)
	}
	section("DEVICE")
	for _, device := range a.ByDevice {
		figures(string(device.Device), device.Figures)
	}
	if a.Video == "" {
		section("VIDEO")
	}
	for _, v := range a.TopVideos {
		figures(string(v.Video)+"  "+title.Short(v.Title, kit.TitleWidth), v.Figures)
	}
	if r := a.OtherVideos; r != nil {
		line("other videos", "-", r.Plays, r.WatchSeconds)
	}
	if r := a.DeletedVideos; r != nil {
		line("deleted videos", "-", r.Plays, r.WatchSeconds)
	}
	return tw.Flush()
}

func analyticsExportCmd(d Deps, api *kit.API) *cobra.Command {
	var out string
	cmd := &cobra.Command{Use: "export [VIDEO]", Short: "Export the analytics of the library, or of one video, as CSV", Args: cobra.MaximumNArgs(1),
		Example: "  streamgate analytics export --by video --days 365 -o videos.csv\n  streamgate analytics export hd2k4... > days.csv"}
	query := analyticsFlags(cmd, "by", "a line for each `UNIT`: day (default), region, device, video or access")
	cmd.Flags().StringVarP(&out, "out", "o", "", "`FILE` to write (default: standard output)")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if api.JSON && out == "" {
			return kit.Usagef("--json needs --out; for the figures as JSON, use 'streamgate analytics show --json'")
		}
		return kit.ExportCSV(cmd.Context(), api, "/v1/statistics:export?"+query(args), out)
	}
	return cmd
}
