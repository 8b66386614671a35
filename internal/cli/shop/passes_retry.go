package shop

import (
	"encoding/json"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

func passesRetryCmd(api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "retry CONTRACT", Short: "Deploy a failed collection again", Args: cobra.ExactArgs(1),
		Long: `Deploy a failed collection again, at the same address. A collection in any other state
stays as it is. The command does not wait: streamgate passes list shows the result.`,
		Example: "  streamgate passes retry 0xe7f1…"}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return api.With(func(c *client.Client) error {
			var answer json.RawMessage
			path := client.Path("/v1/passes/%s", args[0]) + ":retry"
			if err := c.Call(cmd.Context(), "POST", path, nil, &answer); err != nil {
				return err
			}
			if api.JSON {
				return kit.PrintJSON(api.Out, answer)
			}
			var collection retriedCollection
			if err := json.Unmarshal(answer, &collection); err != nil {
				return err
			}
			_, err := fmt.Fprintln(api.Out, collection.progress())
			return err
		})
	}
	return cmd
}

// retriedCollection is the part of the origin's answer that `passes retry` puts into words.
type retriedCollection struct {
	State  string `json:"state"`
	Detail string `json:"detail"` // why it waits
}

func (c retriedCollection) progress() string {
	switch {
	case c.State == "done":
		return "the collection is already deployed"
	case c.Detail != "":
		return "the deployment is delayed: " + kit.Printable(c.Detail)
	}
	return "the collection is being deployed"
}
