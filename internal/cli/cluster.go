package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
)

// clusterNode is an entry of GET /v1/nodes. Status is nil if the node did not answer.
type clusterNode struct {
	model.Node
	Status *model.NodeStatus `json:"status"`
	Error  string            `json:"error,omitempty"`
	// Steering is nil for a node that is no edge.
	Steering *model.EdgeSteering `json:"steering,omitempty"`
}

func clusterCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "cluster", Short: "Create a cluster, and invite, list, drain, upgrade and remove its nodes",
		Example: "  streamgate cluster init\n  streamgate cluster invite --roles edge --region us-east\n  streamgate cluster members\n  streamgate cluster why edge-1"}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	parent.AddCommand(ifBuilt(d.Init != nil, clusterInitCmd(d, api)), clusterInviteCmd(d, api), clusterInvitationsCmd(d, api), clusterUninviteCmd(d, api))
	parent.AddCommand(clusterMembersCmd(d, api), clusterWhyCmd(d, api), clusterDrainCmd(d, api), clusterUndrainCmd(d, api), clusterWeightCmd(d, api),
		clusterRemoveCmd(d, api), clusterReplaceCertificateCmd(d, api), clusterRotateKeysCmd(d, api), clusterRolloutCmd(d, api))
	return parent
}

func getNode(ctx context.Context, c *client.Client, node string) (n clusterNode, err error) {
	return n, c.Call(ctx, "GET", client.Path("/v1/nodes/%s", node), nil, &n)
}
