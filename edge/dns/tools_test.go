package dns

import (
	"context"
	"encoding/base64"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/miekg/dns"

	"github.com/streamgate/streamgate/internal/security/zonekey"
	"github.com/streamgate/streamgate/test/harness/ports"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// These tests look at the zone with the programs that operators use. `make test-dns` installs them and
// sets this variable.
const toolsVariable = "STREAMGATE_TEST_DNS_TOOLS"

func needTools(t *testing.T) {
	t.Helper()
	if os.Getenv(toolsVariable) == "" {
		t.Skip("run make test-dns")
	}
}

// run runs a program and returns its output.
func run(t *testing.T, name string, args ...string) string {
	t.Helper()
	out, err := exec.Command(name, args...).CombinedOutput()
	if err != nil {
		t.Errorf("%s %s: %v\n%s", name, strings.Join(args, " "), err, out)
	}
	return string(out)
}

func TestToolDig(t *testing.T) {
	needTools(t)
	s := start(t, signedZone(t))
	_, port, _ := net.SplitHostPort(s.addr)
	for _, c := range []struct{ args, want string }{
		{"watch.video.test A", "status: NOERROR|flags: qr aa;|192.0.2.1|(good)"},
		{"watch.video.test A +subnet=10.1.2.0/24", "192.0.2.3|CLIENT-SUBNET: 10.1.2.0/24/24"},
		{"watch.video.test A +subnet=10.2.0.0/16", "192.0.2.1|CLIENT-SUBNET: 10.2.0.0/16/15"},
		{"watch.video.test A +subnet=0", "192.0.2.1|CLIENT-SUBNET: 0.0.0.0/0/0"},
		{"watch.video.test A +ednsopt=8:0001100008080808", "status: FORMERR"},
		{"watch.video.test A +ednsopt=8:0001140008080801", "status: FORMERR"},
		{"watch.video.test A +ednsopt=8:0009180008080800", "status: FORMERR"},
		{"watch.video.test HTTPS", `1 edge-ams.video.test. alpn="h3,h2" ipv4hint=192.0.2.1`},
		{"watch.video.test A +edns=1 +noednsneg", "status: BADVERS|version: 0"},
		{"watch.video.test A +nsid", `("ns-1")`},
		{"watch.video.test A +tcp +dnssec", "RRSIG|(TCP)"},
		{"nobody.video.test A", "status: NXDOMAIN|SOA"},
		{"nobody.video.test A +dnssec", "status: NOERROR|TYPE128"},
		{"other.test A", "status: REFUSED"},
		{"version.bind TXT CH", "status: REFUSED"},
		{"video.test AXFR", "Transfer failed"},
		{"watch.video.test A +opcode=notify", "status: NOTIMP"},
	} {
		out := run(t, "dig", append([]string{"@127.0.0.1", "-p", port, "+norec"}, strings.Fields(c.args)...)...)
		for part := range strings.SplitSeq(c.want, "|") {
			if !strings.Contains(out, part) {
				t.Errorf("dig %s: no %q in\n%s", c.args, part, out)
			}
		}
	}
}

func TestToolDelvValidates(t *testing.T) {
	needTools(t)
	s := start(t, signedZone(t))
	_, port, _ := net.SplitHostPort(s.addr)
	anchor := filepath.Join(t.TempDir(), "anchor")
	text := fmt.Sprintf("trust-anchors { %s. static-key %d %d %d %q; };\n", testZone, zonekey.Flags, zonekey.Protocol, zonekey.Algorithm,
		base64.StdEncoding.EncodeToString(s.Key.PublicKey()))
	if err := os.WriteFile(anchor, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	for question, want := range map[string]string{
		"watch.video.test A": "; fully validated", "watch.video.test HTTPS": "; fully validated", "video.test NS": "; fully validated",
		"watch.video.test TXT": "; negative response, fully validated", "nobody.video.test A": "; negative response, fully validated",
	} {
		out := run(t, "delv", append([]string{"@127.0.0.1", "-p", port, "-a", anchor, "+root=" + testZone}, strings.Fields(question)...)...)
		if !strings.Contains(out, want) {
			t.Errorf("delv %s: no %q in\n%s", question, want, out)
		}
	}
}

func TestToolUnboundValidates(t *testing.T) {
	needTools(t)
	change := signedZone(t)
	s, second := start(t, change), start(t, change)
	at := func(s *testServer) string { return strings.Replace(s.addr, ":", "@", 1) }
	resolver := ports.Addr(t)
	dir := t.TempDir()
	config := filepath.Join(dir, "unbound.conf")
	text := fmt.Sprintf(`server:
  interface: %s
  directory: %q
  chroot: ""
  username: ""
  pidfile: ""
  use-syslog: no
  do-not-query-localhost: no
  local-zone: "test." nodefault
  trust-anchor: %q
stub-zone:
  name: %q
  stub-addr: %s
  stub-addr: %s
`, strings.Replace(resolver, ":", "@", 1), dir, s.Key.DS(testZone), testZone, at(s), at(second))
	if err := os.WriteFile(config, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	unbound := exec.Command("unbound", "-d", "-c", config)
	log := &strings.Builder{}
	unbound.Stdout, unbound.Stderr = log, log
	if err := unbound.Start(); err != nil {
		t.Fatal(err)
	}
	defer func() {
		_ = unbound.Process.Kill()
		_ = unbound.Wait()
		if t.Failed() {
			t.Log(log)
		}
	}()
	ask := func(name string, qtype uint16) *dns.Msg {
		m := question(name, qtype, edns(maxUDP, true))
		m.RecursionDesired = true
		var r *dns.Msg
		wait.Eventually(t, "unbound answers", func(context.Context) (err error) { // it may still be starting
			r, err = dns.Exchange(m, resolver)
			return err
		})
		return r
	}
	for _, c := range []struct {
		name  string
		qtype uint16
		some  bool
	}{
		{"watch.video.test", dns.TypeA, true}, {"watch.video.test", dns.TypeHTTPS, true}, {"video.test", dns.TypeNS, true},
		{"edge-nyc.video.test", dns.TypeAAAA, false}, {"nobody.video.test", dns.TypeA, false}, {"deep.nobody.video.test", dns.TypeA, false},
	} {
		r := ask(c.name, c.qtype)
		if r.Rcode != dns.RcodeSuccess && r.Rcode != dns.RcodeNameError || !r.AuthenticatedData || (len(r.Answer) > 0) != c.some {
			t.Errorf("%s %s: %s", c.name, dns.TypeToString[c.qtype], r)
		}
	}
}
