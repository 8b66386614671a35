package cli

import (
	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

func clusterReplaceCertificateCmd(d Deps, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "replace-certificate NODE", Short: "Replace a node's public certificate and revoke the old one", Args: cobra.ExactArgs(1),
		Long: "Order a public certificate with a new key for a node, then revoke the old one.\n" +
			"Use this if the key may be compromised, or to retry a failed order immediately. Viewers are not interrupted.",
		Example: "  streamgate cluster replace-certificate edge-1",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				n, err := postNode(cmd.Context(), c, args[0], "replaceCertificate")
				if err != nil {
					return err
				}
				return printNode(d, api, n, "has a new certificate; the old one is revoked")
			})
		}}
}
