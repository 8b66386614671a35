package cli

import (
	"os"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
)

func demoCmd(d Deps) *cobra.Command {
	var o DemoOptions
	cmd := &cobra.Command{
		Use:   "demo [FILE...]",
		Short: "Run a whole cluster on this machine, with gated videos to watch",
		Long: `Run a whole cluster on this machine: a dev chain, an origin that is also the watcher, and
two edges in two regions, each in its own process on loopback. The demo deploys the
contracts, gives alice a pass, and publishes each FILE for its holder, or else a generated
series of three short films. It prints the addresses to open and the variables for the
command line. Ctrl-C stops everything.

With --data, the next start continues from that folder: videos, passes, the chain, keys
and ports stay as they were.`,
		Example: "  streamgate demo\n  streamgate demo film.mp4 --data /tmp/demo\n  streamgate demo --json --no-browser --ports 20000",
		RunE: func(cmd *cobra.Command, args []string) error {
			if o.Ports != 0 && (o.Ports < 1024 || o.Ports > 65000) {
				return kit.Usagef("--ports %d: want 1024 to 65000", o.Ports)
			}
			for _, file := range args { // a missing file must fail before the cluster starts
				if _, err := os.Stat(file); err != nil {
					return kit.Usage(err)
				}
			}
			o.Files = args
			return d.Demo(cmd.Context(), o)
		},
	}
	f := cmd.Flags()
	f.StringVar(&o.DataDir, "data", "", "`FOLDER` to keep the demo in, or to continue from (default: a temporary one, removed at exit)")
	f.IntVar(&o.Ports, "ports", 0, "`BASE` port: origin BASE, edges BASE+1 and BASE+2, chain BASE+3, others up to BASE+40 (default: those of the last start with --data, else 7443, 8443, 8444, 8545)")
	f.IntVar(&o.Episodes, "episodes", 0, "publish this many episodes before it is ready, and none in the background")
	f.BoolVar(&o.Trace, "trace", false, "give each wallet a marked copy, and make the first episode long enough to trace a leak")
	f.BoolVar(&o.NoBrowser, "no-browser", false, "do not open the studio in a browser")
	f.BoolVar(&o.JSON, "json", false, "print one line of JSON when everything is ready")
	f.StringVar(&o.LogLevel, "log-level", "warn", "log `LEVEL` of the nodes: debug, info, warn or error")
	return cmd
}
