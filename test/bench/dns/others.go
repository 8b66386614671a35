package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/streamgate/streamgate/test/harness"
)

// server is a running DNS server.
type server struct {
	*harness.Process
	name, port string
}

// startAll starts all servers, ours first. It returns those that run even if it fails.
func startAll(ctx context.Context, dir, database string, edges int, profile string) (all []*server, err error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	gdnsd, err := configureGdnsd(filepath.Join(dir, "gdnsd"), database, edges)
	if err != nil {
		return nil, err
	}
	knot, err := configureKnot(filepath.Join(dir, "knot"), database, edges)
	if err != nil {
		return nil, err
	}
	for _, s := range []struct {
		name, port, program string
		args                []string
	}{
		{"StreamGate", "5301", self, []string{"-serve", database, "-edges", fmt.Sprint(edges), "-profile", profile}},
		{"gdnsd", "5302", "gdnsd", []string{"-c", gdnsd, "start"}},
		{"Knot", "5303", "knotd", []string{"-c", knot, "-s", filepath.Join(dir, "knot.sock")}},
	} {
		p, err := harness.Program{Path: s.program}.Start(filepath.Join(dir, s.name+".log"), s.args...)
		if err != nil {
			return all, err
		}
		all = append(all, &server{p, s.name, s.port})
	}
	for _, s := range all {
		if err := s.Await(ctx, s.ready); err != nil {
			return all, err
		}
	}
	return all, nil
}

// ready returns nil if the server answers with two addresses.
func (s *server) ready(ctx context.Context) error {
	addresses, err := ask(ctx, s.port)
	if err == nil && len(addresses) != 2 {
		err = fmt.Errorf("got %d addresses, want 2", len(addresses))
	}
	return err
}

func configureGdnsd(dir, database string, edges int) (string, error) {
	var names, places, addresses []string
	for i := range edges {
		n := edge(i)
		names = append(names, string(n.Name))
		places = append(places, fmt.Sprintf("%s => [%f, %f]", n.Name, n.Location.Latitude, n.Location.Longitude))
		addresses = append(addresses, fmt.Sprintf("%s => [%s, %s]", n.Name, n.Public[0], edge((i + 1) % edges).Public[0]))
	}
	config := fmt.Sprintf(`options => { listen => [ 127.0.0.1:5302 ], run_dir => %q, state_dir => %q }
plugins => { geoip => {
  maps => { m => { geoip2_db => %q, datacenters => [ %s ], auto_dc_coords => { %s } } }
  resources => { watch => { map => m, service_types => up, dcmap => { %s } } }
} }
`, filepath.Join(dir, "run"), filepath.Join(dir, "state"), database, strings.Join(names, ", "), strings.Join(places, ", "), strings.Join(addresses, ", "))
	return dir, write(map[string]string{filepath.Join(dir, "config"): config, filepath.Join(dir, "zones", "video.test"): `@ 3600 SOA ns hostmaster 1 7200 900 1209600 20
@ 3600 NS ns
ns 3600 A 127.0.0.1
watch 20 DYNA geoip!watch
`})
}

func configureKnot(dir, database string, edges int) (string, error) {
	var answers strings.Builder
	answers.WriteString("watch.video.test:\n")
	for i := range countries {
		code, _, _ := country(i)
		fmt.Fprintf(&answers, "  - geo: %q\n    A: %s\n    A: %s\n", code, edge(i % edges).Public[0], edge((i + 1) % edges).Public[0])
	}
	config := filepath.Join(dir, "knot.conf")
	return config, write(map[string]string{
		config: fmt.Sprintf(`server:
    rundir: %[1]q
    listen: 127.0.0.1@5303
    edns-client-subnet: on
database:
    storage: %[1]q
mod-geoip:
  - id: places
    config-file: %[2]q
    ttl: 20
    mode: geodb
    geodb-file: %[3]q
    geodb-key: [ country/iso_code ]
zone:
  - domain: video.test
    file: %[4]q
    module: mod-geoip/places
`, dir, filepath.Join(dir, "places.conf"), database, filepath.Join(dir, "video.test.zone")),
		filepath.Join(dir, "places.conf"): answers.String(),
		filepath.Join(dir, "video.test.zone"): fmt.Sprintf(`@ 3600 SOA ns hostmaster 1 7200 900 1209600 20
@ 3600 NS ns
ns 3600 A 127.0.0.1
watch 20 A %s
watch 20 A %s
`, edge(0).Public[0], edge(1).Public[0]),
	})
}

func write(files map[string]string) error {
	for path, text := range files {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}
