package cli

import (
	"fmt"
	"maps"
	"net/http"
	"net/url"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
)

// shownSeries is a series as the API answers it.
type shownSeries struct {
	model.Series
	WatchURL string `json:"watch_url,omitempty"`
}

func seriesShowCmd(d Deps, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "show SERIES", Short: "Show a series' link and its videos in order", Args: cobra.ExactArgs(1),
		Example: "  streamgate series show 7vq3...",
		RunE: func(cmd *cobra.Command, args []string) error {
			return showSeries(cmd, d, api, http.MethodGet, args[0], nil)
		}}
}

func seriesOrderCmd(d Deps, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "order SERIES VIDEO...", Short: "Put the videos of a series in order", Args: cobra.MinimumNArgs(2),
		Long: `Put the videos of a series in order. The videos that you name come first, and the others
follow in the order that they had. Videos that you add later go to the end.`,
		Example: "  streamgate series order 7vq3... hd2k4... p9xw2... c4mm7...",
		RunE: func(cmd *cobra.Command, args []string) error {
			return showSeries(cmd, d, api, http.MethodPatch, args[0], map[string]any{"videos": args[1:]})
		}}
}

// showSeries makes a request about a series, and prints the series that it answers with.
func showSeries(cmd *cobra.Command, d Deps, api *kit.API, method, id string, body any) error {
	return api.With(func(c *client.Client) error {
		var s shownSeries
		if err := c.Call(cmd.Context(), method, client.Path("/v1/series/%s", id), body, &s); err != nil {
			return err
		}
		if api.JSON {
			return kit.PrintJSON(d.Out, s)
		}
		rows, byID := make([]map[string]any, len(s.Videos)), map[string]map[string]any{}
		for i, video := range s.Videos {
			rows[i] = map[string]any{"no": fmt.Sprint(i + 1), "id": string(video)}
			byID[string(video)] = rows[i]
		}
		for query := (url.Values{"series": {id}, "page_size": {"200"}}); ; {
			var page struct {
				Videos []map[string]any `json:"videos"`
				Next   string           `json:"next_page_token"`
			}
			if err := c.Call(cmd.Context(), http.MethodGet, "/v1/videos?"+query.Encode(), nil, &page); err != nil {
				return err
			}
			for _, v := range page.Videos {
				if row := byID[fmt.Sprint(v["id"])]; row != nil {
					maps.Copy(row, v)
				}
			}
			if page.Next == "" {
				break
			}
			query.Set("page_token", page.Next)
		}
		fmt.Fprintf(d.Out, "%s\nvisibility: %s\n", kit.Printable(s.Title), kit.Printable(string(s.Visibility)))
		if s.Trailer != "" {
			fmt.Fprintln(d.Out, "trailer:", kit.Printable(string(s.Trailer)))
		}
		if s.WatchURL != "" {
			fmt.Fprintln(d.Out, kit.Printable(s.WatchURL))
		}
		fmt.Fprintln(d.Out)
		return kit.PrintTable(d.Out, rows, []string{"no", "id", "state", "title"})
	})
}
