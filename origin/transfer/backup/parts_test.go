package backup

import (
	"bytes"
	"reflect"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

func FuzzRows(f *testing.F) {
	f.Add([]byte("a\x00k"), []byte("value"), byte(1), int64(1_700_000_000))
	f.Add([]byte{}, []byte{}, byte(0), int64(0))
	f.Fuzz(func(t *testing.T, key, value []byte, format byte, expires int64) {
		row := kv.StoredRow{Key: key, Value: value, Format: format}
		if expires > 0 {
			row.Expires = time.Unix(expires, 0)
		}
		got, err := readRows(appendRow(appendRow(nil, row), row))
		if err != nil || len(got) != 2 || !bytes.Equal(got[1].Key, key) || !bytes.Equal(got[1].Value, value) || got[1].Format != format || !got[1].Expires.Equal(row.Expires) {
			t.Errorf("%+v, %v", got, err)
		}
		_, _ = readRows(value) // must not panic
		_, _ = readBlocks(value)
	})
}

func TestEverySettingWithAFileIsKnown(t *testing.T) {
	var c conf.Config
	c.DNS.GeoIPFiles = []string{"a", "b"}
	paths := Paths(&c)
	for _, want := range []string{"origin.master_key_file", "origin.admin_token_file", "origin.tls.key", "cluster.ca_key_file", "cluster.tls.ca", "cluster.secret_file",
		"cluster.gossip_key_file", "dns.key_file", "dns.geoip_files-2", "site.logo_file", "acme.eab_hmac_file", "origin.claims.key_file", "backup.key_file"} {
		if paths[want] == nil {
			t.Errorf("%s is missing", want)
		}
	}
	*paths["dns.geoip_files-2"] = "c"
	if !reflect.DeepEqual(c.DNS.GeoIPFiles, []string{"a", "c"}) {
		t.Errorf("%q", c.DNS.GeoIPFiles)
	}
}
