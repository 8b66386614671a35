package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

// keyRotation is the answer of POST /v1/cluster:rotateGossipKey.
type keyRotation struct {
	Key      string   `json:"key"`
	Finished bool     `json:"finished"`
	Nodes    []string `json:"nodes"`
	Away     []string `json:"away"`

	ClusterSecret *secretReplacement `json:"cluster_secret,omitempty"`
}

func clusterRotateKeysCmd(d Deps, api *kit.API) *cobra.Command {
	var order struct {
		Finish bool `json:"finish"`
		Force  bool `json:"force"`
	}
	cmd := &cobra.Command{Use: "rotate-keys", Short: "Give all nodes new gossip keys and secrets; with --finish, remove the previous gossip keys", Args: cobra.NoArgs,
		Long: `Give all nodes a new gossip key and a new cluster secret while they run. Viewers stay signed
in. Nodes still accept the previous gossip key, so that a node that is down can rejoin. When
all nodes are up, --finish removes the previous key. If the command is interrupted, run it again
to continue. A cluster secret that is less than an hour old is kept.`,
		Example: "  streamgate cluster rotate-keys\n  streamgate cluster rotate-keys --finish           # once all nodes are up\n" +
			"  streamgate cluster rotate-keys --finish --force   # if the nodes that are down will not come back",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if order.Force && !order.Finish {
				return kit.Usagef("--force needs --finish")
			}
			return api.With(func(c *client.Client) error {
				var out keyRotation
				if err := c.Call(cmd.Context(), "POST", "/v1/cluster:rotateGossipKey", order, &out); err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, out)
				}
				out.print(d.Out)
				return nil
			})
		}}
	cmd.Flags().BoolVar(&order.Finish, "finish", false, "remove the previous keys from all nodes")
	cmd.Flags().BoolVar(&order.Force, "force", false, "finish even if some nodes are down; they cannot rejoin on their own")
	return cmd
}

func (r keyRotation) print(w io.Writer) {
	if r.Finished {
		fmt.Fprintf(w, "%s accept only key %s\n", kit.Counted(len(r.Nodes), "node"), r.Key)
		return
	}
	r.ClusterSecret.print(w)
	if r.ClusterSecret.Replaced {
		fmt.Fprintln(w, "  if it was already replaced within the last hour, that secret was kept")
	}
	fmt.Fprintf(w, "%s encrypt with key %s and still accept the previous one\n", kit.Counted(len(r.Nodes), "node"), r.Key)
	if len(r.Away) > 0 {
		fmt.Fprintf(w, "down: %s; they get the new key when they are back\n", strings.Join(r.Away, ", "))
	}
	fmt.Fprintln(w, "when all nodes are up, run: streamgate cluster rotate-keys --finish")
}
