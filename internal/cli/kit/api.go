// Package kit has what the commands of internal/cli and internal/cli/shop share: calling an origin, printing its
// answers, reading arguments and files, and asking for confirmation.
package kit

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
)

// API calls the origin that the flags select, and has the terminal for its answers.
type API struct {
	Environ  []string
	Out, Err io.Writer
	Keyboard io.Reader // nil unless a person is at the terminal
	System   string    // configuration of the service on this machine
	token    string    // from the token file, which may be a pipe that can be read only once

	// Flags set the rest.
	Server, CA string
	JSON       bool
	tokenFile  string
}

const defaultServer = "https://localhost:7443"

// Register adds the flags that select the origin and the credentials.
func (a *API) Register(root *cobra.Command) {
	f := root.PersistentFlags()
	f.StringVar(&a.Server, "server", a.variable("SERVER", ""), "`URL` of the origin to call (STREAMGATE_SERVER; default: the service on this machine, else "+defaultServer+")")
	f.StringVar(&a.CA, "ca", a.variable("CA", ""), "PEM `FILE` with the only CA to trust, such as the cluster's (STREAMGATE_CA; default: those of the system)")
	f.StringVar(&a.tokenFile, "token-file", a.variable("TOKEN_FILE", ""), "`FILE` with the API token (STREAMGATE_TOKEN_FILE; or set STREAMGATE_TOKEN to the token)")
	for _, name := range []string{"server", "ca"} {
		if flag := f.Lookup(name); flag.DefValue != "" { // the help adds the variable's value as the default
			if before, _, found := strings.Cut(flag.Usage, "; default: "); found {
				flag.Usage = before + ")"
			}
		}
	}
}

func (a *API) variable(name, def string) string {
	for _, kv := range slices.Backward(a.Environ) {
		if v, ok := strings.CutPrefix(kv, "STREAMGATE_"+name+"="); ok {
			return v
		}
	}
	return def
}

// With calls do with a client for the origin.
func (a *API) With(do func(*client.Client) error) error {
	c, err := a.client()
	if err != nil {
		return err
	}
	defer c.CloseIdle()
	if err = do(c); fault.KindOf(err) == fault.Unauthorized {
		return fault.New("internal/cli/kit.With", fault.Unauthorized,
			"missing or wrong API token: set --token-file or STREAMGATE_TOKEN to a valid one. If a key is suspended, an owner can adopt it: streamgate grant adopt")
	}
	if _, unreachable := errors.AsType[*client.UnreachableError](err); unreachable && a.Server == "" {
		a.explainDefaultServer()
	}
	return err
}

// explainDefaultServer says why a call went to the default server instead of this machine's origin.
func (a *API) explainDefaultServer() {
	if _, err := textfile.ReadFile(a.System); err != nil {
		return
	}

	switch c, err := conf.Load(a.System, nil, nil); {
	case err != nil:
		fmt.Fprintf(a.Err, "Warning: %s is invalid, so the service may be down. Run 'streamgate doctor'.\n", a.System)
	case !c.Has(model.OriginRole):
		fmt.Fprintln(a.Err, "This machine's node is not an origin. Run this command on the origin, or check this node with 'streamgate doctor'.")
	}
}

// client makes a client for the origin. The token comes from a file or a variable, because
// every process on the machine can read flags.
func (a *API) client() (*client.Client, error) {
	cfg := client.Config{Base: a.Server, Token: a.variable("TOKEN", ""), CAFile: a.CA}
	tokenFile := a.tokenFile
	if a.Server == "" {
		cfg.Base = defaultServer
		if c, ok := a.onThisMachine(); ok && cfg.Token == "" && tokenFile == "" && a.CA == "" {
			cfg.SystemCAs = true // a public authority may have issued the origin's certificate
			cfg.Base, cfg.Connect = c.Origin.PublicURL, conf.OwnAddress(c.Origin.Addr)
			cfg.CAFile, tokenFile = c.Cluster.TLS.CA, c.Origin.AdminTokenFile
		}
	}
	if tokenFile != "" && a.token == "" {
		b, err := textfile.ReadFile(tokenFile)
		if err != nil {
			return nil, Usage(fmt.Errorf("--token-file: %w", err))
		}
		a.token = strings.TrimSpace(string(b))
	}
	if tokenFile != "" {
		cfg.Token = a.token
	}

	cfg.Conditional = true
	c, err := client.New(cfg)
	if err != nil {
		return nil, Usage(err)
	}
	return c, nil
}

// onThisMachine returns the configuration of the origin that runs as a service here. Only root and
// the service's group can read it.
func (a *API) onThisMachine() (conf.Config, bool) {
	c, err := conf.Load(a.System, nil, nil)
	return c, err == nil && c.Has(model.OriginRole)
}
