package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/cli/shop"
	"github.com/streamgate/streamgate/internal/client"
)

func seriesCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "series", Short: "Group videos into a series with an order and a page, such as a course",
		Example: "  streamgate series create 'Boat building' --gate pass.json\n  streamgate video set hd2k4... --series 7vq3..."}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	parent.AddCommand(
		kit.ListCmd(api, &cobra.Command{Use: "list", Short: "List the series", Args: cobra.NoArgs, Example: "  streamgate series list"}, "/v1/series", "series", "id", "title"),
		seriesChangeCmd(d, api, &cobra.Command{Use: "create TITLE", Short: "Create a series", Args: cobra.ExactArgs(1),
			Example: "  streamgate series create 'Boat building' --gate pass.json"}, http.MethodPost),
		seriesChangeCmd(d, api, &cobra.Command{Use: "set SERIES", Short: "Change a series, and the gate of all its videos", Args: cobra.ExactArgs(1),
			Example: "  streamgate series set 7vq3... --gate other.json\n  streamgate series set 7vq3... --title 'Boat building, 2027'"}, http.MethodPatch),
		seriesShowCmd(d, api), seriesOrderCmd(d, api), shop.SeriesOfferCmd(api),
		kit.RemoveCmd(api, "delete SERIES", "Delete a series; its videos stay", "  streamgate series delete 7vq3...", "/v1/series/%s"))
	return parent
}

// seriesChangeCmd makes cmd create a series, whose title is the argument, or change one.
func seriesChangeCmd(d Deps, api *kit.API, cmd *cobra.Command, method string) *cobra.Command {
	var name, about, gateFile, visibility, trailer string
	var confirm *shop.LossPrompt // nil for a new series, which has no videos
	if method == http.MethodPatch {
		confirm = shop.ConfirmingLoss(api, cmd)
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		path, body := "/v1/series", map[string]any{}
		if method == http.MethodPost {
			body["title"] = args[0]
		} else {
			path = client.Path("/v1/series/%s", args[0])
		}
		if name != "" {
			body["title"] = name
		}
		if cmd.Flags().Changed("description") {
			body["description"] = about
		}
		if cmd.Flags().Changed("trailer") {
			body["trailer"] = trailer
		}
		if visibility != "" {
			body["visibility"] = visibility
		}
		var gate json.RawMessage
		if gateFile != "" {
			var err error
			if gate, err = readGate(gateFile); err != nil {
				return err
			}
			body["gate"] = gate
		}
		if len(body) == 0 {
			return kit.Usagef("nothing to change: want --title, --description, --visibility, --trailer or --gate")
		}
		return api.With(func(c *client.Client) error {
			save := func() error { return saveSeries(cmd.Context(), d, api, method, path, body) }
			if gate == nil {
				return save()
			}
			return confirmChange(cmd.Context(), confirm, c, shop.Change{Action: "set_gate", Series: args[0], Gate: gate}, save)
		})
	}
	if method == http.MethodPatch {
		cmd.Flags().StringVar(&name, "title", "", "`TITLE` of the series")
	}
	cmd.Flags().StringVar(&about, "description", "", "`TEXT` about the series")
	cmd.Flags().StringVar(&trailer, "trailer", "", "public `VIDEO` that strangers can watch instead; empty for none")
	cmd.Flags().StringVar(&gateFile, "gate", "", "JSON `FILE` with the gate of all its videos")
	cmd.Flags().StringVar(&visibility, "visibility", "", "`HOW` viewers find it: by its link only (link), from its videos (episodes), "+
		"or with listed videos leading to unlisted ones too (public); by default episodes while it has a gate that is not public, and otherwise link")
	return cmd
}

func saveSeries(ctx context.Context, d Deps, api *kit.API, method, path string, body any) error {
	var got struct {
		shownSeries
		Warnings []struct {
			Detail string `json:"detail"`
		} `json:"warnings"`
	}
	if err := api.Call(ctx, method, path, body, &got); err != nil {
		return err
	}

	for _, w := range got.Warnings {
		fmt.Fprintln(d.Err, w.Detail)
	}
	if api.JSON {
		return kit.PrintJSON(d.Out, got.shownSeries)
	}
	fmt.Fprintln(d.Out, got.ID)
	return nil
}
