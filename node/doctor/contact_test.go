package doctor

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness/ports"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// marks returns the outcome and the name of each finding.
func marks(all []cli.Finding) (out []string) {
	for _, f := range all {
		mark := "ok "
		if !f.OK {
			mark = "FAIL "
		} else if f.Warning {
			mark = "warn "
		}
		out = append(out, mark+f.Check)
	}
	return out
}

func TestOriginsSeedsAndZoneAreCheckedForEveryRole(t *testing.T) {
	ca := must(tlsutil.NewAuthority(t.TempDir()))
	certs := must(tlsutil.Load(must(ca.Node("origin-1", []model.Role{model.OriginRole}))))
	originWith := func(header, value string) string {
		s := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.Header().Set(header, value) }))
		s.TLS, s.Config.ErrorLog = certs.Server(), log.New(io.Discard, "", 0)
		s.StartTLS()
		t.Cleanup(s.Close)
		return s.Listener.Addr().String()
	}
	origin, older := originWith(conf.ZoneHeader, "video.example."), originWith("Server", "older")
	late := originWith("Date", time.Now().Add(2*time.Hour).UTC().Format(http.TimeFormat))
	plain := httptest.NewUnstartedServer(nil) // like gossip, it hangs up on a stranger
	plain.Config.ConnState = func(c net.Conn, _ http.ConnState) { c.Close() }
	plain.Start()
	defer plain.Close()
	seed, dead := plain.Listener.Addr().String(), ports.Addr(t)
	for name, tc := range map[string]struct {
		role           model.Role
		zone           string
		origins, seeds []string
		want           string
	}{
		"all is well":           {model.EdgeRole, "video.example", []string{origin}, []string{seed}, "ok origin,ok zone,ok seed"},
		"wrong addresses":       {model.EdgeRole, "", []string{dead}, []string{dead}, "FAIL origin,FAIL seed"},
		"ports mixed up":        {model.WatcherRole, "", []string{seed}, []string{origin}, "FAIL origin,FAIL seed"},
		"misspelt zone":         {model.DNSRole, "vidoe.example", []string{origin}, nil, "ok origin,FAIL zone"},
		"no zone":               {model.EdgeRole, "", []string{origin}, nil, "ok origin,warn zone"},
		"one of two is down":    {model.EdgeRole, "video.example", []string{dead, older}, []string{seed, dead}, "warn origin,ok origin,ok seed,warn seed"},
		"other origin is down":  {model.OriginRole, "", []string{conf.Default().Cluster.PeerAddr, dead}, nil, "warn origin"},
		"a worker does without": {model.WorkerRole, "", []string{origin}, []string{dead}, "ok origin"},
		"same chain":            {model.EdgeRole, "", []string{originWith(conf.ChainHeader, "1")}, nil, "ok origin"},
		"chain added later":     {model.EdgeRole, "", []string{originWith(conf.ChainHeader, "8453")}, nil, "ok origin,FAIL chains"},
		"clocks differ":         {model.EdgeRole, "", []string{late}, nil, "ok origin,FAIL clock of the origin"},
	} {
		c := conf.Default()
		c.Roles, c.Cluster.Zone, c.Cluster.Origins, c.Cluster.Seeds = []model.Role{tc.role}, tc.zone, tc.origins, tc.seeds
		c.Chains = []conf.Chain{{ID: 1}}
		c.Cluster.TLS = conf.TLS(must(ca.Node("node-1", c.Roles)))
		if got := checkContact(t.Context(), c); !slices.Equal(marks(got), strings.Split(tc.want, ",")) {
			t.Errorf("%s: %+v, want %s", name, got, tc.want)
		}
	}

	t.Run("the origin has moved", func(t *testing.T) {
		c := conf.Default()
		c.Roles, c.Node.DataDir = []model.Role{model.EdgeRole}, t.TempDir()
		c.Cluster.Origins, c.Cluster.Seeds = []string{dead}, []string{dead}
		c.Cluster.TLS = conf.TLS(must(ca.Node("node-1", c.Roles)))
		learnt := fmt.Sprintf(`{"origins": [%q], "seeds": [%q]}`, older, seed)
		if err := os.WriteFile(admission.MemoryIn(c.Node.DataDir), []byte(learnt), 0o600); err != nil {
			t.Fatal(err)
		}

		if got := checkContact(t.Context(), c); !slices.Equal(marks(got), []string{"ok origin", "ok seed"}) {
			t.Errorf("%+v, want no warning about the old address", got)
		}
	})
}

func TestCertificateFromTheFutureBlamesTheClock(t *testing.T) {
	ca := must(tlsutil.NewAuthority(t.TempDir()))
	files := must(ca.Node("edge-1", []model.Role{model.EdgeRole}))
	issuer, pair := must(tls.X509KeyPair(ca.CertPEM(), must(ca.KeyPEM()))), must(tls.LoadX509KeyPair(files.Cert, files.Key))
	pair.Leaf.NotBefore = time.Now().Add(2 * time.Hour)
	der := must(x509.CreateCertificate(rand.Reader, pair.Leaf, issuer.Leaf, pair.Leaf.PublicKey, issuer.PrivateKey))
	if err := os.WriteFile(files.Cert, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), 0o600); err != nil {
		t.Fatal(err)
	}
	const says = "this machine's clock is probably wrong"
	if _, err := tlsutil.Load(files); err == nil || !strings.Contains(err.Error(), says) {
		t.Errorf("a node starts with %v", err)
	}
	clock := checkClock(conf.Config{Cluster: conf.Cluster{TLS: conf.TLS(files)}})
	for _, f := range []cli.Finding{clock, checkCertificate("node", files.Cert, files.Key, files.CA), checkCertificate("public", files.Cert, files.Key, "")} {
		if f.OK || f.Fix != fixClock || !strings.Contains(f.Says, says) {
			t.Errorf("%+v", f)
		}
	}
}
