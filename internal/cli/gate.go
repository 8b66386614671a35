package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/cli/shop"
	"github.com/streamgate/streamgate/internal/client"
)

func gateCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "gate", Short: "Show, set and test a video's gate: the rule for who may watch",
		Example: "  streamgate gate set hd2k4... gate.json\n  streamgate gate explain --video hd2k4... 0xf39F…2266"}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	show := &cobra.Command{Use: "show VIDEO", Short: "Print a video's gate", Example: "  streamgate gate show hd2k4...", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.CallAndPrint(cmd.Context(), "GET", client.Path("/v1/videos/%s/gate", args[0]))
		}}
	set := &cobra.Command{Use: "set VIDEO FILE", Short: "Set a video's gate from a JSON file (- for standard input)", Args: cobra.ExactArgs(2),
		Example: "  streamgate gate set hd2k4... gate.json\n  echo '{\"public\": true}' | streamgate gate set hd2k4... -"}
	confirm := shop.ConfirmingLoss(api, set)
	set.RunE = func(cmd *cobra.Command, args []string) error {
		return api.With(func(c *client.Client) error { return setGate(cmd.Context(), d, c, confirm, args[0], args[1]) })
	}
	parent.AddCommand(show, set, gateExplainCmd(d, api), gateDecideCmd(d, api), gateCountCmd(d, api))
	return parent
}

func setGate(ctx context.Context, d Deps, c *client.Client, confirm *shop.LossPrompt, video, file string) error {
	gate, err := readGate(file)
	if err != nil {
		return err
	}
	change := shop.Change{Action: "set_gate", Videos: []string{video}, Gate: gate}
	return confirmChange(ctx, confirm, c, change, func() error { return putGate(ctx, d, c, video, file, gate) })
}

// putGate sets a gate and prints the origin's warnings.
func putGate(ctx context.Context, d Deps, c *client.Client, video, file string, gate json.RawMessage) error {
	var set struct {
		Warnings []struct {
			Field  string `json:"field"`
			Detail string `json:"detail"`
		} `json:"warnings"`
	}
	if err := c.Call(ctx, "PUT", client.Path("/v1/videos/%s/gate", video), gate, &set); err != nil {
		return gateFileError(file, gate, "", err)
	}
	for _, w := range set.Warnings {
		fmt.Fprintln(d.Err, strings.Join(strings.Fields("warning: "+w.Field+" "+w.Detail), " "))
	}
	return nil
}
