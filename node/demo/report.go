package demo

import (
	"encoding/json"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// ready is the line that `demo --json` prints.
type ready struct {
	Ready      bool          `json:"ready"`
	Origin     string        `json:"origin"`
	Edges      []string      `json:"edges"`
	CA         string        `json:"ca"`
	RPC        string        `json:"rpc"`
	ChainID    model.ChainID `json:"chain_id"`
	AdminToken string        `json:"admin_token"`
	Video      model.VideoID `json:"video"`
	Contract   string        `json:"contract"`
	TokenID    string        `json:"token_id"`
	Wallets    []wallet      `json:"wallets"`
	Play       string        `json:"play"`
	Studio     string        `json:"studio"`
	DNS        string        `json:"dns"` // host:port, UDP and TCP
	Zone       string        `json:"zone"`
	// For tests and benchmarks.
	Registry string            `json:"registry"`
	Videos   []model.VideoID   `json:"videos"`
	Admin    map[string]string `json:"admin"` // node → admin listener (metrics, pprof)
	Data     string            `json:"data"`
}

// report says where to watch, as JSON or for people.
func (d *demo) report(videos []model.VideoID) error {
	r := ready{Ready: true, Origin: d.layout.origin().url(), CA: d.secrets.authority.CAFile(), RPC: d.layout.rpcURL(),
		ChainID: chainID, AdminToken: d.secrets.token, Video: videos[0], Contract: evm.Checksum(d.contract), TokenID: passID,
		Wallets: d.wallets, Registry: evm.Checksum(d.registry), Videos: videos, Admin: map[string]string{}, Data: d.dir,
		DNS: d.layout.dnsAddr(), Zone: zone}
	for _, n := range d.layout.edges() {
		r.Edges = append(r.Edges, n.url())
	}
	for _, n := range d.layout.nodes {
		r.Admin[string(n.name)] = "http://" + n.addr(3)
	}
	r.Play = r.Edges[0] + "/watch/" + string(videos[0])
	r.Studio = r.Origin + "/"
	d.say("ready")
	if d.JSON {
		return json.NewEncoder(d.Out).Encode(r)
	}
	link, err := d.loginLink()
	if err != nil {
		return fmt.Errorf("studio: %w", err)
	}
	explain(d.Out, r, link, time.Since(d.begun), d.secrets.spki())
	if !d.NoBrowser && cli.HasDesktop(d.Environ) {
		cli.OpenBrowser(link)
	}
	return nil
}

// loginLink makes a link that signs in to the studio.
func (d *demo) loginLink() (string, error) {
	c, err := d.client(d.layout.origin().url())
	if err != nil {
		return "", err
	}
	defer c.CloseIdle()
	var out struct {
		URL string `json:"url"`
	}
	return out.URL, c.Call(d.run, "POST", "/v1/login_links", map[string]any{}, &out)
}

// explain prints what is running and what to try. studio is a login link, spki is the hash of the
// edge's key.
func explain(w io.Writer, r ready, studio string, took time.Duration, spki string) {
	fmt.Fprintf(w, `
StreamGate is running (ready after %.0f s): an origin, two edges and a test blockchain.

  Studio     %s
             (this link signs you in, once, within five minutes)
  Watch      %s
  Token      %s (for the creator API on %s)
  Chain      %s, pass %s of contract %s
  DNS        %s, for the zone %s
  Logs       %s

Try it:
  1. Open the watch page. Your browser warns about the certificate, because the demo
     made it: continue to the page.
  2. Choose alice and sign in. She holds the pass, so the video plays.
  3. Press "Send the pass to bob": the video stops, and the page says why.
  4. Send it back: the video goes on without a new sign-in.

To use the command line with this cluster, paste this into another terminal:
  export STREAMGATE_SERVER=%s STREAMGATE_CA=%s STREAMGATE_TOKEN=%s

Browsers use HTTP/2 here. To see HTTP/3, start one that trusts the certificate:
  chromium --user-data-dir=%s --ignore-certificate-errors-spki-list=%s \
    --origin-to-force-quic-on=%s %s

The DNS server sends viewers to the edge of their region. Ask it for one in America:
  dig @127.0.0.1 -p %s watch.%s HTTPS +short +subnet=%s

Ctrl-C stops everything.
`, took.Seconds(), studio, r.Play, r.AdminToken, r.Origin, r.RPC, r.TokenID, r.Contract, r.DNS, r.Zone, filepath.Join(r.Data, "logs"),
		r.Origin, shellWord(r.CA), r.AdminToken,
		filepath.Join(r.Data, "browser"), spki, strings.TrimPrefix(r.Edges[0], "https://"), r.Play,
		r.DNS[strings.LastIndexByte(r.DNS, ':')+1:], r.Zone, americanNetwork)
}

// shellWord quotes text as one word of a POSIX shell.
func shellWord(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }
