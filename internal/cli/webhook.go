package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

func webhookCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "webhook", Short: "Send events to other servers",
		Example: "  streamgate webhook create https://example.com/hooks --type access.revoked,video.ready\n  streamgate webhook test 02k4…"}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	parent.AddCommand(
		kit.ListCmd(api, &cobra.Command{Use: "list", Short: "List the webhooks", Args: cobra.NoArgs, Example: "  streamgate webhook list"},
			"/v1/webhooks", "webhooks", "id", "url", "types", "enabled", "suspended", "reason", "created_by"),
		kit.ListCmd(api, &cobra.Command{Use: "deliveries WEBHOOK", Short: "List what was sent to a webhook, the newest events first", Args: cobra.ExactArgs(1), Example: "  streamgate webhook deliveries 02k4… --limit 20"},
			"/v1/webhooks/%s/deliveries", "deliveries", "id", "type", "state", "attempts", "status", "error"),
		webhookCreateCmd(d, api), webhookTestCmd(d, api), webhookRotateCmd(d, api),
		kit.RemoveCmd(api, "delete WEBHOOK", "Delete a webhook", "  streamgate webhook delete 02k4…", "/v1/webhooks/%s"))
	return parent
}

func webhookCreateCmd(d Deps, api *kit.API) *cobra.Command {
	var types, description string
	cmd := &cobra.Command{Use: "create URL", Short: "Send events to a server from now on, and print the secret for its signatures", Args: cobra.ExactArgs(1),
		Example: "  streamgate webhook create https://example.com/hooks\n  streamgate webhook create https://example.com/hooks --type access.revoked,video.ready",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := map[string]any{"url": args[0], "description": description}
			if types != "" {
				in["types"] = strings.Split(types, ",")
			}
			return api.With(func(c *client.Client) error {
				var made map[string]any
				if err := c.Call(cmd.Context(), "POST", "/v1/webhooks", in, &made); err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, made)
				}
				_, err := fmt.Fprintf(d.Out, "webhook  %s\nsecret   %s\n\nKeep the secret: it is not shown again.\n", kit.Cell(made["id"]), kit.Cell(made["secret"]))
				return err
			})
		}}
	cmd.Flags().StringVar(&types, "type", "", "only these `TYPES` of events, separated by commas (default: all)")
	cmd.Flags().StringVar(&description, "description", "", "`TEXT` for people")
	return cmd
}

func webhookTestCmd(d Deps, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "test WEBHOOK", Short: "Send a test event and print the answer", Args: cobra.ExactArgs(1), Example: "  streamgate webhook test 02k4…",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				var result map[string]any
				if err := c.Call(cmd.Context(), "POST", client.Path("/v1/webhooks/%s:test", args[0]), nil, &result); err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, result)
				}
				return kit.PrintTable(d.Out, []map[string]any{result}, []string{"state", "status", "took_ms", "error"})
			})
		}}
}

func webhookRotateCmd(d Deps, api *kit.API) *cobra.Command {
	var expire bool
	cmd := &cobra.Command{Use: "rotate-secret WEBHOOK", Short: "Replace the secret of a webhook; both secrets sign for a day", Args: cobra.ExactArgs(1),
		Example: "  streamgate webhook rotate-secret 02k4…\n  streamgate webhook rotate-secret 02k4… --expire-previous   # after a leak",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				var hook map[string]any
				if err := c.Call(cmd.Context(), "POST", client.Path("/v1/webhooks/%s:rotateSecret", args[0]), map[string]bool{"expire_previous": expire}, &hook); err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, hook)
				}
				if until := hook["previous_secret_expires_at"]; until != nil {
					fmt.Fprintf(d.Err, "Give your server this secret before %s, when the old one stops signing. It is not shown again:\n", kit.Cell(until))
				} else {
					fmt.Fprintln(d.Err, "The earlier secrets have stopped signing. Replace them on your server with this one. It is not shown again:")
				}
				_, err := fmt.Fprintln(d.Out, kit.Cell(hook["secret"]))
				return err
			})
		}}
	cmd.Flags().BoolVar(&expire, "expire-previous", false, "stop signing with all earlier secrets at once")
	return cmd
}
