package geoip

import (
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/maxmind/mmdbwriter"
	"github.com/maxmind/mmdbwriter/mmdbtype"
	"go.uber.org/zap"
	"pgregory.net/rapid"

	"github.com/streamgate/streamgate/internal/model"
)

type fields = mmdbtype.Map

// write makes a database for networks that are reserved for documentation.
func write(t *testing.T, path string, ipVersion int, networks map[string]fields) string {
	t.Helper()
	w, err := mmdbwriter.New(mmdbwriter.Options{DatabaseType: "Test-City", IPVersion: ipVersion, RecordSize: 24, IncludeReservedNetworks: true})
	if err != nil {
		t.Fatal(err)
	}
	for network, f := range networks {
		_, p, _ := net.ParseCIDR(network)
		if err := w.Insert(p, f); err != nil {
			t.Fatal(err)
		}
	}
	out, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	defer out.Close()
	if _, err := w.WriteTo(out); err != nil {
		t.Fatal(err)
	}
	return path
}

func maxmind(code string, lat, lon float64) fields {
	return fields{"country": fields{"iso_code": mmdbtype.String(code)}, "location": fields{"latitude": mmdbtype.Float64(lat), "longitude": mmdbtype.Float64(lon)}}
}

func flat(code string, lat, lon float32) fields {
	return fields{"country_code": mmdbtype.String(code), "latitude": mmdbtype.Float32(lat), "longitude": mmdbtype.Float32(lon)}
}

var (
	amsterdam = Place{Location: model.Location{Latitude: 52, Longitude: 5.01}}
	sydney    = Place{Location: model.Location{Latitude: -34, Longitude: 151.01}}
	germany   = Place{Location: model.Location{Latitude: 50.8, Longitude: 9.6}}
)

func TestCountriesOfAddresses(t *testing.T) {
	path := write(t, filepath.Join(t.TempDir(), "a.mmdb"), 6, map[string]fields{"192.0.2.0/24": maxmind("de", 52, 5), "198.51.100.0/24": flat("AU", -34, 151), "2001:db8::/32": maxmind("XX", 52, 5)})
	d, err := Open(Config{Files: []string{path}})
	if err != nil {
		t.Fatal(err)
	}
	for address, want := range map[string]string{"192.0.2.1": "DE", "::ffff:198.51.100.1": "AU", "2001:db8::1": "", "203.0.113.1": ""} {
		if got := d.Country(netip.MustParseAddr(address)); got != want {
			t.Errorf("%s: %q, want %q", address, got, want)
		}
	}
	if got := d.Country(netip.Addr{}); got != "" {
		t.Errorf("no address: %q", got)
	}
}

func TestPlacesOfAddresses(t *testing.T) {
	dir := t.TempDir()
	city := write(t, filepath.Join(dir, "city4.mmdb"), 4, map[string]fields{
		"203.0.113.0/24": maxmind("NL", 52.4, 4.9), "198.51.100.0/25": {"country": fields{"iso_code": mmdbtype.String("DE")}},
		"192.0.2.0/24": {"continent": fields{"code": mmdbtype.String("EU")}},
	})
	six := write(t, filepath.Join(dir, "six.mmdb"), 6, map[string]fields{
		"2001:db8:1::/48": flat("AU", -33.9, 151.2), "203.0.113.0/24": flat("AU", -33.9, 151.2), "192.0.2.0/26": {"country_code": mmdbtype.String("DE")},
	})
	networks, err := ParseNetworks([]string{"203.0.113.64/26 rack-7", "203.0.113.70 -34,151.01", "2001:db8:1:2::/64 fra"})
	if err != nil {
		t.Fatal(err)
	}
	db, err := Open(Config{Files: []string{city, six}, Networks: networks})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name, address string
		place         Place
		around        string
	}{
		{"city in MaxMind's schema", "203.0.113.200", amsterdam, "203.0.113.128/25"},
		{"beside a network of the configuration", "203.0.113.5", amsterdam, "203.0.113.0/26"},
		{"network of the configuration", "203.0.113.99", Place{Region: "rack-7"}, "203.0.113.96/27"},
		{"address of the configuration", "203.0.113.70", sydney, "203.0.113.70/32"},
		{"country alone", "198.51.100.9", germany, "198.51.100.0/25"},
		{"only the second file knows it", "192.0.2.1", germany, "192.0.2.0/26"},
		{"IPv6 in the flat schema", "2001:db8:1:3::1", sydney, "2001:db8:1:3::/64"},
		{"known region", "2001:db8:1:2::1", Place{Region: "fra", Location: model.Location{Latitude: 50.1, Longitude: 8.7}}, "2001:db8:1:2::/64"},
		{"IPv4 in IPv6", "::ffff:198.51.100.9", germany, "198.51.100.0/25"},
		{"unknown", "198.51.100.200", Place{}, "198.51.100.128/25"},
	} {
		place, around := db.Lookup(netip.MustParseAddr(c.address))
		if place != c.place || around.String() != c.around {
			t.Errorf("%s: %s is at %+v, in %s; want %+v in %s", c.name, c.address, place, around, c.place, c.around)
		}
	}
}

// A table made from All must give the same answers as Lookup.
func TestAllAgreesWithLookup(t *testing.T) {
	dir := t.TempDir()
	db, err := Open(Config{
		Files: []string{
			write(t, filepath.Join(dir, "a.mmdb"), 6, map[string]fields{"203.0.113.0/25": flat("NL", 52.4, 4.9), "198.51.100.16/28": flat("DE", 50.75, 9.5)}),
			write(t, filepath.Join(dir, "b.mmdb"), 4, map[string]fields{"203.0.113.0/26": maxmind("US", 40, -75), "203.0.113.128/26": maxmind("US", 40, -75), "198.51.100.0/24": maxmind("FR", 48, 2)}),
		},
		Networks: []Network{{netip.MustParsePrefix("203.0.113.8/29"), sydney}, {netip.MustParsePrefix("203.0.113.0/28"), amsterdam}},
	})
	if err != nil {
		t.Fatal(err)
	}
	rapid.Check(t, func(t *rapid.T) {
		a := netip.AddrFrom4([4]byte{203, 0, 113, rapid.Byte().Draw(t, "last")})
		if rapid.Bool().Draw(t, "other") {
			a = netip.AddrFrom4([4]byte{198, 51, 100, rapid.Byte().Draw(t, "last")})
		}
		want, around := db.Lookup(a)
		if !around.Contains(a) {
			t.Fatalf("%s is not in %s", a, around)
		}
		var got, beside Place
		last := 0
		inside := around.Addr()
		for p, place := range db.All() {
			if p.Contains(a) {
				if p.Bits() < last {
					t.Fatalf("%s comes after a smaller network", p)
				}
				got, last = place, p.Bits()
			}
			if p.Contains(inside) {
				beside = place
			}
		}
		if got != want || beside != want {
			t.Fatalf("%s: %+v by All, %+v by Lookup, whose network %s begins with %+v", a, got, want, around, beside)
		}
	})
}

func TestNeighboursWithOnePlaceAreOneNetwork(t *testing.T) {
	networks := map[string]fields{"198.51.100.0/25": flat("NL", 52, 5), "198.51.100.192/26": flat("NL", 52, 5)}
	for _, n := range []string{"203.0.113.0/26", "203.0.113.64/27", "203.0.113.96/27", "203.0.113.128/25"} {
		networks[n] = flat("NL", 52.1, 5.2)
	}
	networks["198.51.100.128/26"] = flat("AU", -34, 151)
	db, err := Open(Config{Files: []string{write(t, filepath.Join(t.TempDir(), "a.mmdb"), 6, networks)}})
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for p := range db.All() {
		got = append(got, p.String())
	}
	if want := "198.51.100.0/25 198.51.100.128/26 198.51.100.192/26 203.0.113.0/24"; strings.Join(got, " ") != want {
		t.Errorf("%v, want %s", got, want)
	}
}

func TestUnusableFilesAreExplained(t *testing.T) {
	dir := t.TempDir()
	good, err := os.ReadFile(write(t, filepath.Join(dir, "good.mmdb"), 4, map[string]fields{"203.0.113.0/24": maxmind("NL", 52.4, 4.9)}))
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		content []byte
		want    string
	}{
		"text.mmdb":  {[]byte("203.0.113.0/24,NL"), "not a database in MaxMind's format"},
		"half.mmdb":  {good[:len(good)/2], "not a database in MaxMind's format"},
		"db.mmdb.gz": {[]byte("\x1f\x8b\x08"), "unpack it"},
		"empty.mmdb": {nil, "not a database in MaxMind's format"},
	} {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, c.content, 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := Open(Config{Files: []string{path}}); err == nil || !strings.Contains(err.Error(), c.want) || !strings.Contains(err.Error(), path) {
			t.Errorf("%s: %v", name, err)
		}
	}
	asn := write(t, filepath.Join(dir, "asn.mmdb"), 4, map[string]fields{"203.0.113.0/24": {"autonomous_system_number": mmdbtype.Uint32(64496)}})
	for _, path := range []string{asn, filepath.Join(dir, "missing.mmdb"), dir} {
		if _, err := Open(Config{Files: []string{path}}); err == nil || !strings.Contains(err.Error(), path) {
			t.Errorf("%s: %v", path, err)
		}
	}
}

func TestReplacedFileIsReadAgain(t *testing.T) {
	path := filepath.Join(t.TempDir(), "db.mmdb")
	write(t, path, 4, map[string]fields{"203.0.113.0/24": maxmind("NL", 52.4, 4.9)})
	db, err := Open(Config{Files: []string{path}})
	if err != nil {
		t.Fatal(err)
	}
	place := func() Place { p, _ := db.Lookup(netip.MustParseAddr("203.0.113.1")); return p }
	replace := func(content []byte, age time.Duration) {
		if content != nil {
			if err := os.WriteFile(path, content, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		at := time.Now().Add(-age)
		if err := os.Chtimes(path, at, at); err != nil {
			t.Fatal(err)
		}
		db.reload(zap.NewNop(), map[string]time.Time{})
	}
	changed := db.Changed()
	replace([]byte("damaged"), time.Hour)
	if place() != amsterdam {
		t.Error("a damaged file replaced a good one")
	}
	write(t, path, 4, map[string]fields{"203.0.113.0/24": maxmind("AU", -33.9, 151.2)})
	replace(nil, time.Minute)
	if place() != sydney {
		t.Error("the new file is not in use")
	}
	select {
	case <-changed:
	default:
		t.Error("the change was not announced")
	}
}

func TestRegionNames(t *testing.T) {
	near := func(a, b model.Location) bool {
		return a.Latitude-b.Latitude < 2 && b.Latitude-a.Latitude < 2 && a.Longitude-b.Longitude < 3 && b.Longitude-a.Longitude < 3
	}
	frankfurt, virginia, singapore := model.Location{Latitude: 50.1, Longitude: 8.7}, model.Location{Latitude: 39, Longitude: -77.5}, model.Location{Latitude: 1.4, Longitude: 103.8}
	for name, want := range map[string]model.Location{
		"fra": frankfurt, "fra2": frankfurt, "Frankfurt": frankfurt, "eu-central-1": frankfurt, "eu-central-1b": frankfurt, "de": frankfurt, "eu": frankfurt, "eu-1": frankfurt,
		"us-east": virginia, "us-east-1": virginia, "us_east4": virginia, "ap-southeast-1": singapore, "asia-southeast1-b": singapore, "SG": singapore,
		"rack-7": {}, "local": {}, "": {}, "-": {}, "7": {}, "my-edge": {},
	} {
		if got, ok := Region(name); ok != want.Known() || !near(got, want) {
			t.Errorf("%q: %v %v, want %v", name, got, ok, want)
		}
	}
}

func TestMistypedRegionsAreSimilar(t *testing.T) {
	for name, want := range map[string]string{
		"us-eats": "us-east", "us-eats-1": "us-east", "US_EATS-1a": "us-east", "eu-wst": "eu-west", "ue-west": "eu-west me-west us-west", "asia-souteast1-b": "asia-southeast",
		"frankfrut": "frankfurt", "pairs": "paris", "amsterdamm2": "amsterdam", "us-aest": "us-east us-west",
		"us-east": "", "us-east-1a": "", "asia-southeast1": "", "fra2": "", "frb": "", "de": "", "us-office": "", "rack-7": "", "": "",
	} {
		if got := strings.Join(Similar(name), " "); got != want {
			t.Errorf("%q: %q, want %q", name, got, want)
		}
	}
}

func TestNetworksOfTheConfiguration(t *testing.T) {
	for _, entry := range []string{"", "203.0.113.0/24", "203.0.113.0/33 fra", "fra 203.0.113.0/24"} {
		if _, err := ParseNetworks([]string{entry}); err == nil {
			t.Errorf("%q is accepted", entry)
		}
	}
}
