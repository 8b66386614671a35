package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/chown"
	"github.com/streamgate/streamgate/internal/process/service"
)

func serveCmd(d Deps) *cobra.Command {
	var file string
	var roles []string
	var gateway bool
	cmd := &cobra.Command{
		Use:   "serve",
		Short: "Run one node",
		Example: "  streamgate serve --config node.yaml --roles origin,watcher\n" +
			"  STREAMGATE_LOG_LEVEL=debug streamgate serve --config edge.yaml",
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := loadConfig(d, file, roles)
			if err == nil && cmd.Flags().Changed("gateway") {
				c.Gateway.Enabled = gateway
				err = c.Validate()
			}
			if err != nil && file == "" {
				if kit.UnitOf(cmd.Context(), kit.ConfigFile("", conf.SystemFile)) != nil {
					err = fmt.Errorf("%w\nto run this machine's node: systemctl start streamgate", err)
				}
				err = fmt.Errorf("no --config FILE was given, and these settings are missing or wrong:\n%w", err)
			}
			if err != nil {
				return kit.Usage(err)
			}
			return serveAndHandBack(cmd.Context(), d, c)
		},
	}
	cmd.Flags().StringVar(&file, "config", "", "configuration `FILE` (YAML)")
	cmd.Flags().StringSliceVar(&roles, "roles", nil, "roles of this node: any of "+model.RoleNames())
	cmd.Flags().BoolVar(&gateway, "gateway", false, "let anybody fetch encrypted content by its CID (gateway.enabled)")
	return cmd
}

// serveAndHandBack runs a node. If root runs another user's node, that user gets the new files afterwards.
func serveAndHandBack(ctx context.Context, d Deps, c conf.Config) error {
	data := c.Node.DataDir
	owner := service.Owner(data)
	if os.Geteuid() != 0 || owner.UID == 0 {
		return d.Serve(ctx, c)
	}

	instead := "Start it as that user instead."
	if owner.Name == service.Name && service.Installed(ctx) != nil {
		instead = "Use 'systemctl start streamgate' instead."
	}
	fmt.Fprintf(d.Err, "Warning: the node runs as root, but %s belongs to the user %s. %s\n"+
		"That user gets the new files when the node stops. After a crash, run 'streamgate doctor'.\n", data, owner.Name, instead)

	folders := []string{c.Origin.Content.URL, c.Backup.URL}
	if secrets := service.SecretsBeside(data); filepath.Dir(c.Cluster.TLS.Cert) == secrets {
		folders = append(folders, secrets)
	}
	handBack := chown.Later(data, folders...)
	err := d.Serve(ctx, c)
	return errors.Join(err, handBack())
}

func loadConfig(d Deps, file string, roles []string) (conf.Config, error) {
	var rs []model.Role
	for _, r := range roles {
		rs = append(rs, model.Role(r))
	}
	return conf.Load(file, d.Environ, rs)
}

// devChainCmd runs the blockchain of the demo, which starts it as a child process.
func devChainCmd(d Deps) *cobra.Command {
	return &cobra.Command{Use: "devchain", Short: "Run a test blockchain on loopback", DisableFlagParsing: true,
		Example: "  streamgate devchain --data chain --fund 0xf39F…2266\n  streamgate devchain --help   # all flags",
		RunE:    func(cmd *cobra.Command, args []string) error { return txError(d.DevChain(cmd.Context(), args)) }}
}
