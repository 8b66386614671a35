package cli

import (
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
)

// nodeInvitation is an answer of /v1/node_invitations.
type nodeInvitation struct {
	ID        string    `json:"id"`
	State     string    `json:"state"`
	Roles     []string  `json:"roles"`
	Region    string    `json:"region,omitempty"`
	Name      string    `json:"name,omitempty"`
	CreatedAt time.Time `json:"created_at"`
	ExpiresAt time.Time `json:"expires_at"`
	Node      string    `json:"node,omitempty"`
	Code      string    `json:"code,omitempty"`
	Reusable  bool      `json:"reusable"`
	CreatedBy string    `json:"created_by,omitempty"`
}

func clusterInviteCmd(d Deps, api *kit.API) *cobra.Command {
	var roles []string
	var region, name, codeFile string
	var ttl time.Duration
	var reusable bool
	cmd := &cobra.Command{Use: "invite", Short: "Invite another machine: print the command that makes it a node", Args: cobra.NoArgs,
		Long: `Print a command to run on a new machine. Its code works once, and only until it expires. It
fixes the roles of the new node, and its region and name if you set them. Whoever has the code
can become that node, so treat it like a password.

Machines with the single role worker transcode for the origins. They get no secrets and need no
open ports.

For workers or edges, --reusable makes a code for any number of machines, such as those that an
autoscaler starts. While a reusable code for edges is open, edges in its region are also readmitted
after their certificate has expired. Removing an edge that joined with the code revokes it.`,
		Example: "  streamgate cluster invite --roles edge --region us-east\n  streamgate cluster invite --roles origin,watcher --ttl 24h --name origin-2\n" +
			"  streamgate cluster invite --roles worker\n  streamgate cluster invite --roles worker --reusable --ttl 8760h\n" +
			"  streamgate cluster invite --roles edge --region us-east --reusable --ttl 8760h\n  streamgate cluster invitations",
		RunE: func(cmd *cobra.Command, _ []string) error {
			in := map[string]any{"roles": roles, "region": region, "name": name, "expires_in": ttl.String(), "reusable": reusable}
			var out nodeInvitation
			err := api.With(func(c *client.Client) error { return c.Call(cmd.Context(), "POST", "/v1/node_invitations", in, &out) })
			if err != nil {
				return err
			}
			if !transcodes(roles) {
				fmt.Fprint(d.Err, regionNote(region, ""))
			}
			if codeFile != "" {
				if err := conf.WriteSecret(codeFile, []byte(out.Code+"\n")); err != nil {
					return fmt.Errorf("--code-file: %w (the unused invitation is %s)", err, out.ID)
				}
				out.Code = ""
			}
			if api.JSON {
				return kit.PrintJSON(d.Out, out)
			}
			if codeFile != "" {
				_, err = fmt.Fprintf(d.Out, "the code of invitation %s is in %s\n", out.ID, codeFile)
				return err
			}
			who, until := "the new machine", "15:04 on January 2"
			if out.Reusable {
				who, until = "each new machine", "15:04 on January 2, 2006"
			}
			fmt.Fprintf(d.Err, "Run this on %s, as root, before %s:\n", who, out.ExpiresAt.Local().Format(until))
			_, err = fmt.Fprintln(d.Out, "streamgate join "+out.Code)
			return err
		}}
	f := cmd.Flags()
	f.StringSliceVar(&roles, "roles", []string{"edge"}, "roles of the new node: any of "+model.RoleNames())
	f.StringVar(&region, "region", "", "region of the new node, such as us-east (default: chosen when it joins)")
	f.StringVar(&name, "name", "", "`NAME` of the new node (default: chosen when it joins)")
	f.StringVar(&codeFile, "code-file", "", "write the code to `FILE`, for 'join --code-file', instead of printing it")
	f.DurationVar(&ttl, "ttl", time.Hour, "how long the code is valid")
	f.BoolVar(&reusable, "reusable", false, "let any number of machines use the code; only with --roles worker or --roles edge")
	return cmd
}

// transcodes reports whether a node has the single role worker. Its region does not matter.
func transcodes(roles []string) bool { return slices.Equal(roles, []string{string(model.WorkerRole)}) }

func clusterInvitationsCmd(d Deps, api *kit.API) *cobra.Command {
	return kit.ListCmd(api, &cobra.Command{Use: "invitations", Short: "List the invitations, with the node that used each", Args: cobra.NoArgs,
		Example: "  streamgate cluster invitations\n  streamgate cluster uninvite 5f0c21ab9e"},
		"/v1/node_invitations", "node_invitations", "id", "state", "roles", "region", "expires_at", "node", "created_by")
}

func clusterUninviteCmd(d Deps, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "uninvite INVITATION", Short: "Revoke an invitation, so that its code stops working", Args: cobra.ExactArgs(1),
		Example: "  streamgate cluster uninvite 5f0c21ab9e   # an id that 'streamgate cluster invitations' lists",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				var out nodeInvitation
				if err := c.Call(cmd.Context(), "DELETE", client.Path("/v1/node_invitations/%s", args[0]), nil, &out); err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, out)
				}
				if out.Node != "" {
					fmt.Fprintf(d.Err, "%s has used it: to lock that node out, run 'streamgate cluster remove %s'\n", out.Node, out.Node)
				}
				_, err := fmt.Fprintf(d.Out, "invitation %s is %s\n", out.ID, out.State)
				return err
			})
		}}
}
