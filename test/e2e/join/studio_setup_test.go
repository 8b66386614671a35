package join

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/devchain"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/node/demo/mailbox"
	"github.com/streamgate/streamgate/origin/api/setup"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/s3test"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// Every secret in these tests contains this word.
const secretWord = "s3cr3t"

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// request calls the API with the admin token, on a new connection.
func (m *machine) request(ctx context.Context, method, path, body string) (status int, answer []byte, err error) {
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(m.read("ca.pem"))
	via := http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, DisableKeepAlives: true}

	r, err := http.NewRequestWithContext(ctx, method, fmt.Sprintf("https://localhost:%d%s", m.ports.Base, path), strings.NewReader(body))
	if err != nil {
		return 0, nil, err
	}
	r.Header.Set("Authorization", "Bearer "+strings.TrimSpace(string(m.read("admin.token"))))
	r.Header.Set("Content-Type", "application/json")

	response, err := via.RoundTrip(r)
	if err != nil {
		return 0, nil, err
	}
	defer response.Body.Close()
	answer, err = io.ReadAll(response.Body)
	return response.StatusCode, answer, err
}

// want makes a request, whose answer must have a status, a text and no secret.
func (m *machine) want(status int, text, method, path, body string) {
	m.t.Helper()
	got, answer, err := m.request(m.t.Context(), method, path, body)
	if err != nil || got != status || !bytes.Contains(answer, []byte(text)) || bytes.Contains(answer, []byte(secretWord)) {
		m.t.Fatalf("%s %s: %d %s, %v; want %d with %q", method, path, got, answer, err, status, text)
	}
}

// awaitAnswer waits until the answer to a GET contains a text.
func (m *machine) awaitAnswer(path, text string) {
	m.t.Helper()
	wait.Eventually(m.t, path+" has "+text, func(ctx context.Context) error {
		_, answer, err := m.request(ctx, http.MethodGet, path, "")
		if err == nil && !bytes.Contains(answer, []byte(text)) {
			err = fmt.Errorf("it has %s", answer)
		}
		return err
	})
}

func (m *machine) awaitCheck(name, state string) {
	m.t.Helper()
	m.awaitAnswer("/v1/checks", fmt.Sprintf(`"name":%q,"state":%q`, name, state))
}

// startMailServer returns a server that needs a login, its port, and the file with its CA.
func startMailServer(t *testing.T) (*mailbox.Mailbox, int, string) {
	ca, err := tlsutil.NewAuthority(t.TempDir())
	must(t, err)
	files, err := ca.Public("mail", "127.0.0.1")
	must(t, err)
	certs, err := tlsutil.Load(files)
	must(t, err)

	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	box := mailbox.New(mailbox.Config{TLS: certs.Public(), Login: func(_, password string) bool { return password == "mail-"+secretWord }})

	var serving sync.WaitGroup
	serving.Go(func() { _ = box.Serve(l) })
	t.Cleanup(func() { box.Close(); serving.Wait() })
	return box, l.Addr().(*net.TCPAddr).Port, ca.CAFile()
}

// assertNoSecretsIn searches all files below some paths.
func assertNoSecretsIn(t *testing.T, paths ...string) {
	t.Helper()
	for _, root := range paths {
		must(t, filepath.WalkDir(root, func(path string, e fs.DirEntry, err error) error {
			if err != nil || !e.Type().IsRegular() {
				return err
			}

			content, err := os.ReadFile(path)
			if bytes.Contains(content, []byte(secretWord)) {
				t.Errorf("%s has a secret", path)
			}
			return err
		}))
	}
}

// startChain returns a chain that makes blocks by the clock, and a pass on it. The accounts get money.
func startChain(t *testing.T, accounts ...model.Address) (*devchain.Chain, model.Address) {
	key, err := operator.NewKey()
	must(t, err)
	chain, err := devchain.Start(t.Context(), devchain.Config{Addr: "127.0.0.1:0", ChainID: harness.ChainID, BlockTime: time.Second,
		Fund: append(accounts, key.Address())})
	must(t, err)
	t.Cleanup(func() { _ = chain.Close() })

	creator, err := operator.New(t.Context(), chain.URL(), key)
	must(t, err)
	defer creator.Close()
	pass, err := creator.DeployAccessPass(t.Context(), "Pass", "PASS")
	must(t, err)
	return chain, pass
}

var chainPath = fmt.Sprintf("/v1/setup/chains/%d", harness.ChainID)

func entryOf(p *rpctest.Proxy) string {
	return fmt.Sprintf(`{"providers":[{"url":"%s/v2/key-%s"}]}`, p.URL(), secretWord)
}

func hostOf(p *rpctest.Proxy) string { return strings.TrimPrefix(p.URL(), "http://") }

func TestSiteIsFinishedThroughTheAPIAndRestored(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	box, mailPort, mailCA := startMailServer(t)
	bucket := s3test.NewFake(t, s3test.Settings{})
	_, endpoint, _ := strings.Cut(bucket.URL, "endpoint=")

	m := newMachine(t)
	m.program = m.program.With("STREAMGATE_ORIGIN_WEBHOOK_NETWORKS=127.0.0.0/8", "SSL_CERT_FILE="+mailCA)
	m.setUp()

	payer, err := operator.KeyFromHex(strings.TrimSpace(string(m.read("paying.key"))))
	must(t, err)
	chain, pass := startChain(t, payer.Address())
	first, second, wrong := rpctest.New(t, chain.URL()), rpctest.New(t, chain.URL()), rpctest.New(t, chain.URL())
	refusal := rpctest.Fault{Status: http.StatusUnauthorized,
		Page: `{"jsonrpc":"2.0","id":1,"error":{"code":-32600,"message":"Must be authenticated! /v2/key-` + secretWord + `"}}`}
	wrong.Set(refusal)

	m.serve()
	m.awaitReady()

	t.Log("the first chain restarts the roles, and the port never closes")
	m.want(400, "is for Dev chain, not for Base", "PUT", "/v1/setup/chains/8453", entryOf(first))
	m.want(200, `"restarting":true`, "PUT", chainPath, entryOf(first))
	wait.Eventually(t, "the roles have restarted", func(ctx context.Context) error {
		conn, err := new(net.Dialer).DialContext(ctx, "tcp", m.ports.Addr(originPort))
		must(t, err)
		_ = conn.Close()

		_, answer, err := m.request(ctx, http.MethodGet, "/v1/setup", "")
		if err == nil && !bytes.Contains(answer, []byte(`"restarting":false`)) {
			err = fmt.Errorf("it has %s", answer)
		}
		return err
	})
	m.awaitCheck("chain", "ok")
	m.awaitAnswer("/v1/payments", `"daily_limit_wei":"1000000000000000000"`)

	t.Log("a wrong key is refused, and an expired one is replaced")
	m.want(400, "Must be authenticated!", "PUT", chainPath, entryOf(wrong))
	m.want(200, hostOf(first), "GET", "/v1/setup", "")
	first.Set(refusal)
	m.awaitAnswer("/v1/checks", "refuses the API key")
	m.want(200, `"restarting":false`, "PUT", chainPath, entryOf(second))
	m.awaitCheck("chain", "ok")
	m.want(200, `"daily_limit":"2"`, "PUT", chainPath, `{"providers":[{"host":"`+hostOf(second)+`"}],"daily_limit":"2"}`)
	m.awaitAnswer("/v1/payments", `"daily_limit_wei":"2000000000000000000"`)

	t.Log("email")
	mailEntry := func(password string) string {
		return fmt.Sprintf(`{"host":"127.0.0.1","port":%d,"user":"ida@example.org","password":%q,"from":"films@example.org",`+
			`"test_to":"ida@example.org"}`, mailPort, password)
	}
	m.want(400, `"field":"/password"`, "PUT", "/v1/setup/mail", mailEntry("wrong-"+secretWord))
	m.awaitCheck("mail", "off")
	m.want(200, `"user":"ida@example.org"`, "PUT", "/v1/setup/mail", mailEntry("mail-"+secretWord+" "))
	m.awaitCheck("mail", "ok")
	m.must("alerts", "set", "uwe@example.org")
	m.want(202, "", "POST", "/v1/alerts:test", "")
	wait.Until(t, "the outbox uses the server", func() bool { return len(box.Messages()) >= 2 })

	t.Log("backups")
	m.awaitAnswer("/v1/checks", "takes no real money")
	m.must("backup", "decline")
	m.awaitAnswer("/v1/checks", "an owner has declined backups")
	m.want(200, `"bucket":"fake"`, "PUT", "/v1/setup/backups",
		fmt.Sprintf(`{"endpoint":%q,"bucket":"fake","prefix":"prefix","access_key":"id-%s","secret_key":"key-%[2]s"}`, endpoint, secretWord))
	m.awaitCheck("backups", "ok")
	m.want(200, `"declined":false`, "GET", "/v1/setup", "")
	m.must("backup", "create", "--config", m.config())
	m.must("backup", "verify", "--config", m.config())
	m.want(200, `"action":"setup.setBackups"`, "GET", "/v1/audit", "")

	said, _, _ := m.run("doctor", "--config", m.config()) // its verdict also depends on the machine
	if strings.Contains(said, secretWord) || !strings.Contains(said, hostOf(second)) || !strings.Contains(said, "credentials from the studio") {
		t.Errorf("doctor says: %s", said)
	}
	m.stop()
	assertNoSecretsIn(t, m.Log, m.dir)

	t.Log("a restore after the loss of the server")
	restored := &machine{t: t, dir: t.TempDir(), ports: m.ports, program: m.program}
	restored.AdminURL = m.AdminURL
	restored.must("backup", "restore", "--from", bucket.URL, "--credentials-file", bucket.Credentials,
		"--key-file", m.secret("backup.key"), "--data", restored.dir)
	assertNoSecretsIn(t, restored.dir)
	restored.serve()
	restored.awaitReady()
	restored.awaitCheck("chain", "ok")

	_, answer, err := restored.request(t.Context(), http.MethodGet, "/v1/setup", "")
	must(t, err)
	var site setup.Site
	must(t, json.Unmarshal(answer, &site))
	chainIsBack := len(site.Chains) == 1 && site.Chains[0].Source == setup.InStudio && site.Chains[0].DailyLimit == "2"
	if !chainIsBack || site.Mail.Source != setup.InStudio || site.Backups.Source != setup.Nowhere { // a copy makes no backups
		t.Errorf("got %s", answer)
	}
	restored.want(503, "restored copy", "PUT", "/v1/setup/mail", mailEntry(""))
	restored.must("backup", "activate", "--config", restored.config())
	restored.awaitCheck("chain", "ok")
	restored.want(200, "", "PUT", "/v1/setup/mail", mailEntry("")) // with the restored password

	t.Log("a chain is removed only while no gate or link needs it")
	video := restored.publish(fmt.Sprintf(`{"any":[{"erc721":{"chain":%d,"contract":%q}}]}`, harness.ChainID, evm.Checksum(pass)))
	restored.want(409, "need this chain", "DELETE", chainPath, "")

	restored.stop()
	restored.program = m.program.With("STREAMGATE_ORIGIN_STUDIO_SETUP=false")
	restored.serve()
	restored.awaitAnswer("/v1/checks", "set origin.studio_setup again")
	restored.stop()
	restored.program = m.program
	restored.serve()
	restored.awaitReady()

	restored.want(204, "", "DELETE", "/v1/videos/"+url.PathEscape(video), "")
	assertUnusedLinkKeepsChain(restored)
	restored.want(200, `"chains":[]`, "DELETE", chainPath, "")
	restored.awaitCheck("chain", "off")
}

func assertUnusedLinkKeepsChain(m *machine) {
	_, answer, err := m.request(m.t.Context(), http.MethodPost, "/v1/passes", `{"name":"Club"}`)
	must(m.t, err)
	var made struct{ Contract string }
	must(m.t, json.Unmarshal(answer, &made))

	path := "/v1/passes/" + made.Contract
	m.awaitAnswer(path, `"state":"done"`)
	m.must("passes", "link", made.Contract, "order-1")
	m.want(409, "cancel them first", "DELETE", chainPath, "")
	m.want(200, "", "POST", path+"/claim_links:cancel", `{"order_id":"order-1"}`)
}

func TestClusterOptsInAndItsNextLeaderHasTheSetup(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	db, content := database(t), filepath.Join(t.TempDir(), "content")
	chain, _ := startChain(t)
	first, second := rpctest.New(t, chain.URL()), rpctest.New(t, chain.URL())

	origin, _ := found(t, "STREAMGATE_ORIGIN_WEBHOOK_NETWORKS=127.0.0.0/8")
	origin.add("--name", "edge-old")
	origin.want(409, "origin.studio_setup", "PUT", chainPath, entryOf(first))

	origin.stop()
	origin.program = origin.program.With("STREAMGATE_ORIGIN_STUDIO_SETUP=true")
	origin.serve()
	origin.awaitReady()
	origin.want(200, `"restarting":true`, "PUT", chainPath, entryOf(first))
	origin.awaitAnswer("/v1/setup", `"unknown_to":["edge-old"]`)

	t.Log("a watcher that joins gets today's provider")
	origin.want(200, hostOf(second), "PUT", chainPath, entryOf(second))
	watcher := newMachine(t)
	watcher.must(watcher.here(append(origin.invite("--roles", "watcher", "--name", "watcher-2"), "--advertise", "127.0.0.1")...)...)
	if file, err := os.ReadFile(watcher.config()); err != nil || !bytes.Contains(file, []byte(second.URL()+"/v2/key-"+secretWord)) {
		t.Fatalf("%s, %v", file, err)
	}
	watcher.serve()
	origin.awaitAnswer("/v1/setup", `"other_watchers":["watcher-2"]`)

	t.Log("an origin without the file finds the setup in the shared database")
	origin.migrate(db, "--content", content)
	origin.awaitAnswer("/v1/setup", hostOf(second))
	origin.stop()
	must(t, os.Remove(filepath.Join(origin.dir, "data", "setup.json")))
	origin.serve()
	origin.awaitAnswer("/v1/setup", hostOf(second))
	origin.awaitCheck("chain", "ok")
}
