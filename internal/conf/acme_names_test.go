package conf_test

import (
	"slices"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
)

func TestOriginsShareANameInTheirCertificates(t *testing.T) {
	for name, tt := range map[string]struct {
		role          model.Role
		url, database string
		want          []string
	}{
		"its own name":    {model.OriginRole, "https://a.video.test", "", []string{"a.video.test"}},
		"the shared name": {model.OriginRole, "https://Origin.video.test:7443", "", []string{"a.video.test", "origin.video.test"}},
		"a standby":       {model.WatcherRole, "https://origin.video.test", "/database", []string{"a.video.test", "origin.video.test"}},
		"an edge":         {model.EdgeRole, "https://origin.video.test", "", []string{"a.video.test", "watch.video.test"}},
	} {
		c := conf.Default()
		c.Node.Name, c.Cluster.Zone, c.Roles = "a", "video.test", []model.Role{tt.role}
		c.Origin.PublicURL, c.Origin.DatabaseFile = tt.url, tt.database
		if got := c.PublicNames(); !slices.Equal(got, tt.want) {
			t.Errorf("%s: %q, want %q", name, got, tt.want)
		}
	}
}
