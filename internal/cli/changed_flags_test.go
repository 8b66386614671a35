package cli

import (
	"bytes"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

func TestChangedFlagsAreAppliedOrRefused(t *testing.T) {
	const common = "node: {name: a, region: eu, public_addresses: [10.0.0.1]}\n" +
		"cluster: {zone: video.test, advertise_host: 10.0.0.1, gossip_addr: '[::]:20010', peer_addr: '[::]:20012', origins: ['%s:20012']}\n"
	origin := strings.Replace(common, "%s", "10.0.0.1", 1) + "roles: [origin]\norigin: {public_url: 'https://origin.video.test'}"
	edge := strings.Replace(common, "%s", "10.0.0.9", 1) + "roles: [edge]\nedge: {public_url: 'https://watch.video.test'}"
	for _, tt := range []struct{ config, flags, variable, want, refusal string }{
		{config: origin},
		{config: origin, flags: "--name=a --region=eu --domain=Video.test. --advertise=10.0.0.1 --ports=20000 --public-url=https://origin.video.test/"},
		{config: origin, flags: "--region=us --location=1,2", want: "NODE_REGION=us NODE_LOCATION=1,2"},
		{config: origin, flags: "--advertise=o.example", want: "CLUSTER_ADVERTISE_HOST=o.example CLUSTER_ORIGINS=o.example:20012"},
		{config: origin, flags: "--public-url=https://o.example", want: "ORIGIN_PUBLIC_URL=https://o.example"},
		{config: edge, flags: "--advertise=10.0.0.2", variable: "CLUSTER_ADVERTISE_HOST=10.0.0.2", want: "CLUSTER_ADVERTISE_HOST=10.0.0.2 NODE_PUBLIC_ADDRESSES=10.0.0.2"},
		{config: edge, flags: "--public-url=https://other.test", variable: "EDGE_PUBLIC_URL=https://watch.video.test", want: "EDGE_PUBLIC_URL=https://watch.video.test"},
		{config: edge, flags: "--public-url=https://other.test", refusal: "invite it again"},
		{config: origin, flags: "--name=b", refusal: `--name wants node.name to be "b", but this node has "a"`},
		{config: origin, flags: "--domain=other.test", refusal: "make a new cluster"},
		{config: origin, flags: "--ports=30000", refusal: "change the addresses"},
	} {
		d := Deps{Err: &bytes.Buffer{}}
		if tt.variable != "" {
			d.Environ = []string{"STREAMGATE_" + tt.variable}
		}
		var o InitOptions
		cmd := &cobra.Command{}
		o.register(cmd)
		cmd.Flags().StringVar(&o.Name, "name", "origin-1", "")
		cmd.Flags().StringVar(&o.Region, "region", defaultRegion, "")
		cmd.Flags().StringVar(&o.Zone, "domain", "", "")
		if err := cmd.ParseFlags(append(strings.Fields(tt.flags), "--serve", "--data", filepath.Dir(saved(t, "streamgate.yaml", tt.config)))); err != nil {
			t.Fatal(err)
		}
		d, err := withChangedFlags(d, cmd, o.NodeOptions, o.Zone)
		if tt.refusal != "" {
			if err == nil || !strings.Contains(err.Error(), tt.refusal) {
				t.Errorf("%s: %v, want %q", tt.flags, err, tt.refusal)
			}
			continue
		}
		got := strings.Fields(strings.ReplaceAll(strings.Join(d.Environ, " "), "STREAMGATE_", ""))
		if err != nil || !slices.Equal(got, strings.Fields(tt.want)) {
			t.Errorf("%s: %q, want %q: %v", tt.flags, got, tt.want, err)
		}
	}
}

func TestLastCodeFileThatExistsIsUsed(t *testing.T) {
	shared, own := saved(t, "edges", ""), saved(t, "edge-0", "")
	for want, files := range map[string][]string{own: {shared, own}, shared: {shared, "/missing"}, "/b": {"/a", "/b"}, "": nil} {
		if got := lastExisting(files); got != want {
			t.Errorf("%q: %q, want %q", files, got, want)
		}
	}
}
