package conf

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

// notPaths are the names of the text settings that name no file or folder, apart from addresses.
const notPaths = `accent admin advertise_host detected_address allowed_origins api_url background background_dark caa challenge congestion_control
	contact daily_limits delegate_registry domains eab_key_id email endpoint fetch_networks finality format from host key_recipients
	level location login_domains name networks origins passkey_domain preset profile project_id public_addresses public_host
	public_url region relay_url rpc seeds segment_url server text webhook_networks zone acme.directory min_sponsored_price symbol token
	site.url former_domains mail_language origin.transcription.url origin.transcription.model
	origin.sso.issuer origin.sso.client_id origin.sso.required_claim`

func TestEachTextSettingIsKnownToBeAPathOrNot(t *testing.T) {
	others := strings.Fields(notPaths)
	for _, f := range fields() {
		if f.typ != reflect.TypeFor[string]() && f.typ != reflect.TypeFor[[]string]() {
			continue
		}

		_, isPath := f.pathUse()
		isOther := strings.HasSuffix(f.name, "addr") || slices.Contains(others, f.name) || slices.Contains(others, f.path)
		if isPath == isOther {
			t.Errorf("add %s either to pathUse, so that doctor checks it, or to notPaths", f.path)
		}
	}
}

func TestPathsLeaveOutBucketsAndOtherRoles(t *testing.T) {
	c := Config{Roles: []model.Role{model.OriginRole, model.DNSRole}}
	c.Origin.Content.URL, c.Backup.URL = "s3://videos", "file:///backups"
	c.Origin.TLS.Key, c.Edge.TLS.Key = "origin.key", "edge.key"
	c.DNS.GeoIPFiles = []string{"a", "b"}

	var got []string
	for _, p := range c.Paths() {
		got = append(got, p.Name)
	}
	slices.Sort(got)
	if want := []string{"/backups", "a", "b", "origin.key"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
