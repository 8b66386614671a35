package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/net/weburl"
	"github.com/streamgate/streamgate/internal/process/service"
)

// SetupOptions are the arguments of `setup`, and what it needs from the command line.
type SetupOptions struct {
	NodeOptions
	Domain     string
	Chains     string // file
	SelfSigned bool

	Progress io.Writer
	// Checked shows the findings, and fails if one of them does.
	Checked func([]Finding) error
	// Run runs the node in this process until ctx ends.
	Run func(ctx context.Context, c conf.Config) error
	// Done shows the result.
	Done func(Site) error
}

// SiteState says whether a site runs after `setup`.
type SiteState int

// The states of a site.
const (
	SiteStopped SiteState = iota
	SiteRunning           // in another process
	SiteServing           // in this one
)

// Site is what `setup` has made.
type Site struct {
	URL        string `json:"site"`
	Studio     string `json:"studio"`
	Invitation string `json:"invitation"` // empty once the site has an owner
	Config     string `json:"config"`
	CA         string `json:"ca"`
	TokenFile  string `json:"admin_token_file"`

	PayingAccount string      `json:"-"` // empty without a chain
	State         SiteState   `json:"-"`
	Conf          conf.Config `json:"-"`
}

// SiteChange is what the commands that change the site of this machine share.
type SiteChange struct {
	DataDir  string
	Progress io.Writer
	Checked  func([]Finding) error // as in SetupOptions
}

func (o *SiteChange) register(d Deps, cmd *cobra.Command) {
	o.Progress = d.Err
	o.Checked = func(found []Finding) error { return showProblems(d.Err, found) }
	cmd.Flags().StringVar(&o.DataDir, "data", "", "`FOLDER` of a site that was set up with --data")
}

// ChangedSite is the site after such a command.
type ChangedSite struct {
	URL      string            `json:"site"`
	Studio   string            `json:"studio,omitempty"`
	Zone     string            `json:"zone,omitempty"`
	Records  []string          `json:"records,omitempty"` // that delegate the zone to this node
	Alias    string            `json:"alias,omitempty"`   // the record that leads the site's name into the zone
	Strands  *StrandedPasskeys `json:"strands,omitempty"`
	Config   string            `json:"config"`
	InEffect bool              `json:"in_effect"`

	Conf conf.Config `json:"-"`
}

const setupHelp = `Make a whole site on this server. Viewers open https://DOMAIN, and the studio, the API and the
checkout are at https://studio.DOMAIN. Both names must lead to this server.

The command checks DNS and ports, writes the configuration and the keys, starts the service, gets a
certificate, and prints the owner's invitation. The certificate is from Let's Encrypt, whose terms
you thereby accept. STREAMGATE_* variables set other settings, such as STREAMGATE_ACME_DIRECTORY.

It is safe to repeat: it completes a site that exists, and never changes its settings or keys.`

func setupCmd(d Deps) *cobra.Command {
	var asJSON bool
	o := SetupOptions{NodeOptions: NodeOptions{Name: "origin-1", Region: defaultRegion, Environ: d.Environ}, Progress: d.Err}
	o.Checked = func(found []Finding) error { return showProblems(d.Err, found) }
	o.Run = func(ctx context.Context, c conf.Config) error {
		node := d
		if !o.Serve { // a run of seconds needs no warning about running as root
			node.Err = io.Discard
		}
		return serveAndHandBack(ctx, node, c)
	}
	o.Done = func(s Site) error {
		if asJSON {
			return json.NewEncoder(d.Out).Encode(s)
		}
		_, err := fmt.Fprintln(d.Out, strings.Join(s.paragraphs(), "\n\n"))
		return err
	}

	cmd := &cobra.Command{Use: "setup DOMAIN", Short: "Make a whole site on this server", Long: setupHelp, Args: cobra.ExactArgs(1),
		Example: "  streamgate setup films.example.org\n  streamgate setup films.example.org --chains chains.yaml\n" +
			"  streamgate setup films.localhost --self-signed --data ./site --ports 20000 --serve   # to try it",
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if err := o.check(); err != nil {
				return err
			}
			o.Domain, err = siteDomain(args[0], o.SelfSigned)
			if err != nil {
				return err
			}
			return d.Setup(cmd.Context(), o)
		}}

	f := cmd.Flags()
	f.StringVar(&o.Chains, "chains", "", "`FILE` with the chains for gates and sales, as in a configuration: chains: [{id: 8453, rpc: [https://…]}]")
	f.BoolVar(&o.SelfSigned, "self-signed", false, "use the cluster's own CA, which needs no DNS, but which browsers do not trust")
	f.StringVar(&o.DataDir, "data", "", "`FOLDER` for the configuration, secrets and data, without the service (default: /etc/streamgate and /var/lib/streamgate)")
	f.IntVar(&o.Ports, "ports", 0, "`BASE` port: HTTPS BASE, HTTP BASE+1, RTMPS BASE+3, others BASE+10 to BASE+13 (default: 443, 80, 1936, 7946 to 7948, 9090)")
	f.StringSliceVar(&o.PublicAddresses, "public-address", nil, "`IP` address that is forwarded to this server, such as a floating one")
	f.StringVar(&o.Advertise, "advertise", "", "name or address at which further nodes reach this one (default: detected)")
	f.BoolVar(&o.Serve, "serve", false, "run the site now, until Ctrl-C")
	f.BoolVar(&asJSON, "json", false, "print one line of JSON")
	return cmd
}

// siteDomain reads a domain as people type or paste it.
func siteDomain(text string, selfSigned bool) (string, error) {
	wrong := kit.Usagef("%.80q: want a domain without a port or path, such as films.example.org, or films.localhost to try it", text)
	u, err := weburl.Parse(strings.TrimRight(text, "./ "))
	if err != nil {
		return "", wrong
	}

	isBare := u.Scheme+"://"+u.Hostname() == u.String()
	isName := net.ParseIP(u.Host) == nil && strings.Contains(u.Host, ".") && conf.IsZone(conf.StudioOf(u.Host))
	if !isBare || !isName {
		return "", wrong
	}
	if strings.HasSuffix(u.Host, ".localhost") && !selfSigned {
		return "", kit.Usagef("no authority issues a certificate for %s: add --self-signed", u.Host)
	}
	return u.Host, nil
}

func showProblems(w io.Writer, found []Finding) error {
	found = slices.DeleteFunc(found, func(f Finding) bool { return f.OK && !f.Warning })
	printFindings(w, found)

	if slices.ContainsFunc(found, func(f Finding) bool { return !f.OK }) {
		return errors.New("nothing was changed: solve these problems, then run the command again")
	}
	return nil
}

// paragraphs says what was made, and ends with the next step.
func (s Site) paragraphs() []string {
	c := s.Conf
	out := []string{fmt.Sprintf("Site:      %s\nStudio:    %s\nSettings:  %s", s.URL, s.Studio, s.Config), s.keysToKeep()}

	if s.PayingAccount != "" {
		out = append(out, fmt.Sprintf("The site pays the fees for passes from this account. Send it a little of each chain's coin:\n  %s\n"+
			"Its daily limits, by chain: %s (origin.claims.daily_limits, or Setup in the studio).",
			s.PayingAccount, strings.Join(c.Origin.Claims.DailyLimits, ", ")))
	}
	if c.ACME.Directory == "" && len(c.Edge.TrustedProxies) == 0 {
		out = append(out, "Browsers must trust this CA, or they warn and refuse passkeys:\n  "+s.CA)
	}
	if s.Config != conf.SystemFile { // else the commands find it
		_, port, _ := net.SplitHostPort(c.Origin.Addr) // validated
		out = append(out, fmt.Sprintf("For commands on this machine:\n  export STREAMGATE_SERVER=https://localhost:%s STREAMGATE_CA=%s STREAMGATE_TOKEN_FILE=%s",
			port, service.Quote(s.CA), service.Quote(s.TokenFile)))
	}

	switch s.State {
	case SiteStopped:
		out = append(out, "The site is not running, because it has no service. Start it:\n  streamgate serve --config "+service.Quote(s.Config))
	case SiteServing:
		out = append(out, "The site runs until you press Ctrl-C.")
	}

	if s.Invitation == "" {
		return append(out, "The site has an owner. For a lost passkey, see 'streamgate member recover --help'.")
	}
	return append(out, "Open this invitation to become the owner. It works once; if it expires, run this command again:\n  "+s.Invitation)
}

func (s Site) keysToKeep() string {
	c := s.Conf
	paying := cmp.Or(c.Origin.Claims.KeyFile, filepath.Join(filepath.Dir(c.Cluster.TLS.Cert), conf.PayingKeyFile))
	lines := []string{
		"Copy these keys to a safe place off this server:",
		"  " + c.Origin.MasterKeyFile + "   without it, the stored videos cannot be played",
		"  " + paying + "   controls your passes, and the money for their fees",
	}

	if c.Backup.KeyFile != "" {
		lines = append(lines, "  "+c.Backup.KeyFile+"   without it, no backup can be restored")
	}

	backups := "To check that backups work, run 'streamgate doctor' and 'streamgate backup create'."
	if c.Backup.URL == "" {
		backups = "Backups are off until you set backup.url (docs/one-server.md)."
	}
	if c.Backup.URL == "" && c.Origin.StudioSetup {
		backups = "Under Setup in the studio, the owner turns on backups, and enters what selling needs."
	}
	return strings.Join(append(lines, backups), "\n")
}
