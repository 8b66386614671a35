package cli

import (
	"cmp"
	"fmt"
	"net"
	"net/url"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/conf"
)

// defaultRegion is for clusters in one place.
const defaultRegion = "local"

func clusterInitCmd(d Deps, api *kit.API) *cobra.Command {
	var o InitOptions
	cmd := &cobra.Command{Use: "init", Short: "Create a new cluster, with this machine as its first node", Args: cobra.NoArgs,
		Long: `Create a new cluster: its certificate authority, its secrets, and the configuration of this
machine as its first node, an origin. With --chains, gates can name tokens of these chains;
without it, videos are public or for lists of wallets. With --domain, the node is also a DNS
server for that domain, which sends viewers to the nearest edge.

Viewers need an edge, which joins from another machine. For a whole site on one server, use
'streamgate setup' instead.

STREAMGATE_* variables set other settings, which are kept in the configuration. The command
does not change a cluster that exists. With --data and --serve, it starts the node that it made
before, with the chains in --chains, so a container can run the same command each time. Flags
that have changed since then are applied or refused.`,
		Example: "  streamgate cluster init --region eu-west\n  streamgate cluster init --region eu-west --domain video.example.org --chains chains.yaml\n" +
			"  streamgate cluster init --data ./origin --ports 20000 --advertise 127.0.0.1 --serve   # to try it",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := o.check(); err != nil {
				return err
			}
			o.Environ = d.Environ
			d, err := withChangedFlags(d, cmd, o.NodeOptions, o.Zone)
			if err != nil {
				return err
			}
			if served, err := serveExisting(cmd.Context(), d, o.NodeOptions, o.Chains); served || err != nil {
				return err
			}
			n, err := d.Init(cmd.Context(), o)
			if err == nil {
				err = n.start(cmd.Context(), d, o.NodeOptions)
			}
			if err != nil {
				return err
			}
			warnOfIdleFlags(d, cmd, n.Conf, o.NodeOptions)
			fmt.Fprint(d.Err, regionNote(n.Region, o.Location), portNote(n.Conf.Origin))
			if err := n.sayInit(d, api.JSON, o); err != nil || !o.Serve {
				return err
			}
			return d.Serve(cmd.Context(), n.Conf)
		}}
	o.register(cmd)
	f := cmd.Flags()
	f.StringVar(&o.Name, "name", "origin-1", "`NAME` of this node; it cannot be changed later")
	f.StringVar(&o.Region, "region", defaultRegion, "region of this node, such as eu-west")
	f.StringVar(&o.Zone, "domain", "", "`ZONE` that the cluster's DNS servers answer for, such as video.example.org")
	f.StringVar(&o.Chains, "chains", "", "`FILE` with the chains that gates can use, as in a configuration: chains: [{id: 1, rpc: [https://…]}]")
	return cmd
}

// sayInit prints the commands that come next.
func (n *NewNode) sayInit(d Deps, asJSON bool, o InitOptions) error {
	first := n.howToStart()
	if o.Serve {
		first = "It starts now. Leave this terminal open, and use another one for the next commands."
	}
	dns := ""
	if zone := strings.Trim(o.Zone, "."); zone != "" {
		dns = fmt.Sprintf(`
Delegate the domain at your registrar, with the address of this machine:
  %[1]s. IN NS %[2]s.%[1]s.
  %[2]s.%[1]s. IN A %[3]s
  %[4]s
`, zone, n.Name, n.Conf.Cluster.AdvertiseHost, n.DS)
	}
	access := ""
	if n.Config != conf.SystemFile { // else the commands find it
		access = fmt.Sprintf("  export STREAMGATE_SERVER=%s STREAMGATE_CA=%s STREAMGATE_TOKEN_FILE=%s\n", n.Local, n.CA, n.TokenFile)
	}
	return n.say(d, asJSON, `
%s is the first node of a new cluster (%s, region %s).
%s
%s
Then, on this machine:
%s  streamgate cluster invite --roles edge --region %s    # nobody can watch without an edge; prints the command for its machine
  echo '{"public": true}' > gate.json                 # who may watch: everybody
  streamgate video upload film.mp4 --title 'My film' --gate gate.json --wait
  streamgate video publish VIDEO                      # the id that the upload printed

Keep copies of %s: without master.key the videos are lost.
%s`, n.Name, strings.Join(n.Roles, ", "), n.Region, first, dns, access, n.Region, strings.TrimSuffix(n.CA, "/ca.pem"), n.trustNote(o))
}

// trustNote says how browsers come to trust the cluster, if they do not.
func (n *NewNode) trustNote(o InitOptions) string {
	if n.Conf.ACME.Directory != "" || o.Zone == "" && o.PublicURL == "" { // no authority can issue for its address
		return ""
	}
	return "Browsers do not trust this cluster's own certificates. Set acme.directory in " + n.Config + " and restart the node\n" +
		"before you invite others: they get the same setting. See docs/certificates.md.\n"
}

// portNote warns if the origin's URL has another port than its listener.
func portNote(o conf.Origin) string {
	_, listens, err := net.SplitHostPort(o.Addr)
	if err != nil {
		return ""
	}

	public, err := url.Parse(o.PublicURL)
	if err != nil || cmp.Or(public.Port(), "443") == listens || len(o.TrustedProxies) > 0 {
		return ""
	}
	return fmt.Sprintf("Note: the origin listens on port %s, so %s must be forwarded there.\n", listens, o.PublicURL)
}
