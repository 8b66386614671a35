package join

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// siteOnLoopback is the start of a command that makes a site without DNS.
func siteOnLoopback(domain string) []string {
	return []string{"setup", domain, "--self-signed", "--advertise", "127.0.0.1"}
}

// setUp runs `setup`, and returns its line. The machine's later commands go to the site.
func (m *machine) setUp() (site map[string]string) {
	m.t.Helper()
	line := m.must(append(m.here(siteOnLoopback("films.test")...), "--json")...)
	if err := json.Unmarshal([]byte(line), &site); err != nil || strings.Count(line, "\n") != 1 {
		m.t.Fatalf("setup printed %q: %v", line, err)
	}

	m.program = m.program.With(fmt.Sprintf("STREAMGATE_SERVER=https://localhost:%d", m.ports.Base),
		"STREAMGATE_CA="+site["ca"], "STREAMGATE_TOKEN_FILE="+site["admin_token_file"])
	return site
}

// statusAt returns the status of a GET with the admin token. All names lead to the machine.
func (m *machine) statusAt(url string) int {
	m.t.Helper()
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(m.read("ca.pem"))
	dial := func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, m.ports.Addr(originPort))
	}
	via := http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, DialContext: dial, DisableKeepAlives: true}

	r, err := http.NewRequestWithContext(m.t.Context(), http.MethodGet, url, nil)
	if err != nil {
		m.t.Fatal(err)
	}
	r.Header.Set("Authorization", "Bearer "+strings.TrimSpace(string(m.read("admin.token"))))
	response, err := via.RoundTrip(r)
	if err != nil {
		m.t.Fatal(err)
	}
	defer response.Body.Close()
	return response.StatusCode
}

func TestSiteIsSetUpRepeatedAndRestored(t *testing.T) {
	m := newMachine(t)
	backups := t.TempDir()
	m.program = m.program.With("STREAMGATE_BACKUP_URL=" + backups)
	site := m.setUp()
	masterKey := m.read("master.key")

	m.start(append(m.here(siteOnLoopback("films.test")...), "--serve")...)
	m.awaitReady()
	video := m.publish(`{"public": true}`)
	checkNames := func(m *machine) {
		t.Helper()
		for url, want := range map[string]int{
			site["site"] + "/watch/" + video:   http.StatusOK,
			site["site"] + "/v1/members":       http.StatusNotFound,
			site["studio"] + "/v1/members":     http.StatusOK,
			site["studio"] + "/watch/" + video: http.StatusNotFound,
		} {
			if got := m.statusAt(url); got != want {
				t.Errorf("%s: status %d, want %d", url, got, want)
			}
		}
	}
	checkNames(m)

	if again := m.setUp(); again["invitation"] == "" || again["invitation"] != site["invitation"] {
		t.Errorf("the invitation was %q, and is now %q", site["invitation"], again["invitation"])
	}
	_, said, err := m.run(m.here(siteOnLoopback("other.test")...)...)
	if err == nil || !strings.Contains(said, "already has the site films.test") || !bytes.Equal(masterKey, m.read("master.key")) {
		t.Errorf("another name: %q, %v", said, err)
	}

	m.must("backup", "create", "--config", m.config())
	m.stop()
	restored := &machine{t: t, dir: t.TempDir(), ports: m.ports}
	restored.AdminURL = m.AdminURL
	restored.must("backup", "restore", "--from", backups, "--key-file", m.secret("backup.key"), "--data", restored.dir)
	restored.serve()
	restored.awaitReady()

	checkNames(restored)
	if !bytes.Equal(restored.read("paying.key"), m.read("paying.key")) {
		t.Error("the paying key has changed")
	}
}

func TestSiteIsNotMadeWhileItsUDPPortIsTaken(t *testing.T) {
	m := newMachine(t)
	other, err := net.ListenPacket("udp", m.ports.Addr(originPort))
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()

	_, said, err := m.run(m.here(siteOnLoopback("films.test")...)...)
	if err == nil || !strings.Contains(said, fmt.Sprintf("ss -lptun sport :%d", m.ports.Base)) {
		t.Errorf("got %q, %v", said, err)
	}
	if left, err := os.ReadDir(m.dir); err != nil || len(left) > 0 {
		t.Errorf("the folder has %v, %v", left, err)
	}
}

func TestSiteWithStagedUpgradesInvitesItsOwner(t *testing.T) {
	m := newMachine(t)
	m.program = m.program.With("STREAMGATE_NODE_STAGED_UPGRADES=true")

	site := m.setUp()

	if !strings.HasPrefix(site["invitation"], site["studio"]+"/#invitation=") {
		t.Errorf("got %v", site)
	}
}

func TestSitesOwnCertificateIsRenewedWithBothNames(t *testing.T) {
	m := newMachine(t)
	m.setUp()
	ca, err := tlsutil.LoadIssuer(m.read("ca.pem"), m.read("ca.key"))
	if err != nil {
		t.Fatal(err)
	}
	key, err := tlsutil.NewKey()
	if err != nil {
		t.Fatal(err)
	}

	keyPEM, keyErr := tlsutil.KeyPEM(key)
	expiring, certErr := ca.Server(key.Public(), []string{"localhost"}, time.Second)
	expiring = append(expiring, keyPEM...)
	if err := errors.Join(keyErr, certErr, os.WriteFile(m.secret("public.pem"), expiring, 0o600)); err != nil {
		t.Fatal(err)
	}

	m.serve()
	wait.Until(t, "a new certificate", func() bool { return !bytes.Equal(m.read("public.pem"), expiring) })

	renewed, err := tls.LoadX509KeyPair(m.secret("public.pem"), m.secret("public.pem"))
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"films.test", "studio.films.test", "localhost"} {
		if err := renewed.Leaf.VerifyHostname(name); err != nil {
			t.Error(err)
		}
	}
}
