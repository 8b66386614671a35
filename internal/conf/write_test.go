package conf_test

import (
	"errors"
	"os"
	"reflect"
	"regexp"
	"slices"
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

// Older releases reject settings that they do not know.
func TestNewSettingsAreWrittenOnlyIfSet(t *testing.T) {
	set := conf.Default()
	set.Origin.AuditKeep, set.Edge.HTTP3, set.Edge.OriginGrace, set.Edge.SegmentURL = "forever", false, 0, "https://cdn.example"
	set.Edge.FallbackBytes = 0
	for want, c := range map[bool]conf.Config{false: conf.Default(), true: set} {
		b, err := conf.Write(c)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range []string{"audit_keep", "http3", "origin_grace", "fallback_bytes", "segment_url"} {
			if got := strings.Contains(string(b), name+":"); got != want {
				t.Errorf("%s is written: %v, want %v", name, got, want)
			}
		}
	}
}

func TestWrittenDefaultsHaveOnlySettingsOfTheSecondRelease(t *testing.T) {
	known, err1 := os.ReadFile("testdata/settings-0.2.txt")
	written, err2 := conf.Write(conf.Default())
	if err := errors.Join(err1, err2); err != nil {
		t.Fatal(err)
	}
	for _, m := range regexp.MustCompile(`(?m)^ *(\w+):`).FindAllStringSubmatch(string(written), -1) {
		if !slices.Contains(strings.Fields(string(known)), m[1]) {
			t.Errorf("release 0.2 rejects %s: leave it out while it has its default", m[1])
		}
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
