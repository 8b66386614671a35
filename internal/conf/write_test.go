package conf_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
)

func TestWriteChangedLeavesOutDefaults(t *testing.T) {
	c := conf.Default()
	c.Node.Name, c.Roles = "edge-1", []model.Role{model.EdgeRole}
	c.Cluster.Bootstrap, c.Edge.SessionTTL, c.Edge.Prefetch = true, 30*time.Minute, 0
	none := uint64(0)
	c.Chains = []conf.Chain{{ID: 1, RPC: []string{"https://rpc.example"}, BlockTime: 12 * time.Second}, {ID: 5, Confirmations: &none}}
	b, err := conf.WriteChanged(c)
	if err != nil {
		t.Fatal(err)
	}
	back := conf.Default()
	if err := conf.Parse(b, &back); err != nil {
		t.Fatalf("%v in\n%s", err, b)
	}
	if !reflect.DeepEqual(back, c) {
		t.Errorf("read back %+v\nwant %+v\nfile:\n%s", back, c, b)
	}
	if text := string(b); strings.Contains(text, "memory_bytes") || strings.Count(text, "\n") > 25 {
		t.Errorf("the file has defaults:\n%s", text)
	}
}

func TestWrittenFilesKeepTheirIndentation(t *testing.T) {
	c := conf.Default()
	c.Node.Name = "edge-1"

	if b, err := conf.WriteChanged(c); err != nil || !strings.HasPrefix(string(b), "node:\n    name: edge-1\n") {
		t.Errorf("by default: %q, %v", b, err)
	}

	c.Roles = []model.Role{model.OriginRole, model.EdgeRole}
	c.Origin.Addr = c.Edge.Addr
	if b, err := conf.WriteChanged(c); err != nil || !strings.HasPrefix(string(b), "node:\n  name: edge-1\n") {
		t.Errorf("with two spaces: %q, %v", b, err)
	}
}
