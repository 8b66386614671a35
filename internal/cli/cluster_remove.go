package cli

import (
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

// confirmation says which nodes have applied a change that all nodes must apply.
type confirmation struct {
	Confirmed []string      `json:"confirmed"`
	Pending   []pendingNode `json:"pending"`
}

// pendingNode is a node that has not applied a change, and why.
type pendingNode struct {
	Node   string `json:"node"`
	Reason string `json:"reason"`
}

func (c confirmation) print(w io.Writer) {
	fmt.Fprintf(w, "confirmed by: %s\n", strings.Join(c.Confirmed, ", "))
	for _, p := range c.Pending {
		fmt.Fprintf(w, "not confirmed yet: %s (%s)\n", p.Node, p.Reason)
	}
}

// removal is the answer of DELETE /v1/nodes/{node}.
type removal struct {
	Node      string    `json:"node"`
	RemovedAt time.Time `json:"removed_at"`
	confirmation
	GossipKeyReplaced bool               `json:"gossip_key_replaced"`
	GossipKeyReason   string             `json:"gossip_key_reason,omitempty"`
	ClusterSecret     *secretReplacement `json:"cluster_secret,omitempty"`
	CA                *secretReplacement `json:"ca,omitempty"`
	WasOrigin         bool               `json:"was_origin"`
	WasWorker         bool               `json:"was_worker,omitempty"`
	StaleRecords      []string           `json:"stale_records,omitempty"`
}

func clusterRemoveCmd(d Deps, api *kit.API) *cobra.Command {
	var force bool
	cmd := &cobra.Command{Use: "remove NODE", Short: "Remove a node: all other nodes reject its certificate", Args: cobra.ExactArgs(1),
		Long: `Remove a node from the cluster. All other nodes reject its certificate, close their
connections to it, and get a new gossip key and a new cluster secret. Viewers stay signed in.
After the removal of an origin, nodes that joined with an invitation also get certificates from
a new CA. A worker has no secrets, so its removal replaces none. For a DNS server, the command
lists the records to delete in the parent zone.

Nodes that have not confirmed this are told again until they do; run the command again to see
which are left. Afterwards, another machine can join under the same name.`,
		Example: "  streamgate cluster remove edge-2\n  streamgate cluster remove edge-2 --json\n" +
			"  streamgate cluster remove edge-9 --force   # a node that this origin has never seen",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				path := client.Path("/v1/nodes/%s", args[0])
				if force {
					path += "?force=true"
				}
				var out removal
				if err := c.Call(cmd.Context(), "DELETE", path, nil, &out); err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, out)
				}
				out.print(d.Out)
				return nil
			})
		}}
	cmd.Flags().BoolVar(&force, "force", false, "remove the node even if this origin has never seen it")
	return cmd
}

func (r removal) print(w io.Writer) {
	fmt.Fprintf(w, "%s is removed\n", r.Node)
	r.confirmation.print(w)
	if r.WasWorker {
		fmt.Fprintln(w, "it was a worker and had no secrets of the cluster, so none was changed\n"+
			"if it joined with a reusable code, revoke that too: streamgate cluster uninvite ID")
		return
	}
	if r.GossipKeyReplaced {
		fmt.Fprintln(w, "the gossip key is replaced")
	} else {
		fmt.Fprintf(w, "the old gossip key is still in use somewhere: %s\nrun this command again to continue\n", r.GossipKeyReason)
	}
	r.ClusterSecret.print(w)
	if r.CA != nil {
		r.CA.printCA(w)
	}
	if r.WasOrigin {
		fmt.Fprintln(w, "it was an origin, so whoever has its disk may also have:\n"+
			"  the admin token: replace it (origin.admin_token_file)\n"+
			"  the master key and its videos: they can always be decrypted\n"+
			"  the key of the DNS zone: replace it and the DS record (dns.key_file)")
	}
	if len(r.StaleRecords) > 0 {
		fmt.Fprintf(w, "it was a DNS server: delete its NS and glue records at your registrar or in the parent zone:\n  %s\n", strings.Join(r.StaleRecords, "\n  "))
		fmt.Fprintln(w, "if it was offline, it has not learned of its removal and may still answer: stop it")
	}
}
