package doctor

import (
	"context"
	"encoding/pem"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
)

func TestAuthorityIsChecked(t *testing.T) {
	answer := ""
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, answer) }))
	defer server.Close()
	ca := filepath.Join(t.TempDir(), "ca.pem")
	if err := os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}), 0o600); err != nil {
		t.Fatal(err)
	}
	c := conf.Config{Roles: []model.Role{model.EdgeRole}, Node: conf.Node{Name: "edge-1"}, Cluster: conf.Cluster{Zone: "video.test"},
		ACME: conf.ACME{Directory: server.URL, CAFile: ca}}
	for _, tc := range []struct{ answer, says, fix string }{
		{`{"newOrder":"x"}`, "edge-1.video.test and watch.video.test", ""},
		{`{"newOrder":"x","meta":{"externalAccountRequired":true}}`, "requires an account", "acme.eab_key_id"},
		{`<html>`, "not an ACME directory", "acme.directory"},
	} {
		answer = tc.answer
		if f := checkAuthority(t.Context(), c); !strings.Contains(f.Says, tc.says) || !strings.Contains(f.Fix, tc.fix) || f.OK != (tc.fix == "") {
			t.Errorf("%s: %+v", tc.answer, f)
		}
	}
	c.ACME.CAFile = ""
	if f := checkAuthority(t.Context(), c); f.OK || !strings.Contains(f.Fix, "acme.ca_file") {
		t.Errorf("unknown CA: %+v", f)
	}
}

func TestMissingDelegationIsReported(t *testing.T) {
	c := conf.Config{Roles: []model.Role{model.EdgeRole}, Cluster: conf.Cluster{Zone: "video.test"}, Edge: conf.Edge{Addr: ":8443"}}
	lookup := func(servers []*net.NS, err error) func(context.Context, string) ([]*net.NS, error) {
		return func(context.Context, string) ([]*net.NS, error) { return servers, err }
	}
	if f := checkProof(t.Context(), c, lookup(nil, errors.New("no such host"))); f.OK || !strings.Contains(f.Fix, "NS records") {
		t.Errorf("%+v", f)
	}
	first := c
	first.Roles, first.Cluster.Bootstrap = []model.Role{model.OriginRole, model.DNSRole}, true
	if f := checkProof(t.Context(), first, lookup(nil, errors.New("no such host"))); f.OK || !f.Next {
		t.Errorf("first node: %+v", f)
	}
	if f := checkProof(t.Context(), c, lookup([]*net.NS{{Host: "ns-1.video.test."}}, nil)); !f.OK || !strings.Contains(f.Says, "delegated to ns-1.video.test") {
		t.Errorf("%+v", f)
	}
	c.ACME.Challenge = "tls-alpn"
	if f := checkProof(t.Context(), c, lookup(nil, errors.New("not asked"))); !f.OK || !strings.Contains(f.Says, "port 443, which must lead to :8443") {
		t.Errorf("%+v", f)
	}
}
