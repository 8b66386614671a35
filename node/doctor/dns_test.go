package doctor

import (
	"net"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/security/zonekey"
)

func TestDNSServerIsChecked(t *testing.T) {
	busy, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer busy.Close()
	file := filepath.Join(t.TempDir(), "zone.key")
	key, err := zonekey.Create(file)
	if err != nil {
		t.Fatal(err)
	}
	c := conf.Config{Node: conf.Node{Name: "ns-1", PublicAddresses: []string{"192.0.2.1"}}, Cluster: conf.Cluster{Zone: "video.test"},
		DNS: conf.DNS{Addr: "127.0.0.1:0", KeyFile: file, Networks: []string{"192.0.2.0/24 eu-west"}}}
	for _, f := range checkDNS(c) {
		if !f.OK || f.Check == "zone key" && !strings.Contains(f.Says, key.DS("video.test")) {
			t.Errorf("%+v", f)
		}
	}
	c.Node.PublicAddresses = nil
	c.DNS = conf.DNS{Addr: busy.Addr().String(), KeyFile: file + "x", GeoIPFiles: []string{file}}
	for _, f := range checkDNS(c) {
		if f.OK || f.Fix == "" {
			t.Errorf("%+v", f)
		}
	}
}
