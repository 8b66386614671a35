package conf_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
)

func TestSegmentURLIsAPlainHTTPSURL(t *testing.T) {
	for url, valid := range map[string]bool{
		"": true, "https://cdn.example.org": true, "https://cdn.example.org:8443/video/": true, "http://127.0.0.1:8080": true, "http://localhost": true,
		"cdn.example.org": false, "http://cdn.example.org": false, "https://": false, "https://me:secret@cdn.example.org": false,
		"https://cdn.example.org/?a=1": false, "https://cdn.example.org/#a": false, "https://cdn.example.org/a b": false, "https://cdn.example.org;script-src": false,
	} {
		c := conf.Config{Roles: []model.Role{model.EdgeRole}, Edge: conf.Edge{SegmentURL: url}}
		problems := c.Validate().Error() // other settings are missing
		if strings.Contains(problems, "edge.segment_url") == valid || strings.Contains(problems, ":secret@") {
			t.Errorf("%q, valid %v: %s", url, valid, problems)
		}
	}
}
