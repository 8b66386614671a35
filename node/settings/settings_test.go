package settings

import (
	"context"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/devchain"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	nodesetup "github.com/streamgate/streamgate/node/setup"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/api/setup"
	"github.com/streamgate/streamgate/origin/transfer/backup"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const devChain = 31337

// fakeNode records what the service asks of it.
type fakeNode struct {
	others []api.NodeFacts
	isLive bool
	calls  []string
}

func (n *fakeNode) Nodes(context.Context) ([]api.NodeFacts, error) {
	return slices.Clone(n.others), nil
}
func (n *fakeNode) IsLive() bool                   { return n.isLive }
func (n *fakeNode) WhyNeeded(model.ChainID) string { return "" }
func (n *fakeNode) Refusal() error                 { return nil }
func (n *fakeNode) SiteName() string               { return "Yard" }
func (n *fakeNode) Store(studio.Settings) error    { return n.note("store") }
func (n *fakeNode) UseChains(conf.Config) error    { return n.note("chains") }
func (n *fakeNode) UseMail(conf.Config) error      { return n.note("mail") }
func (n *fakeNode) Backups() *backup.Service       { return nil }
func (n *fakeNode) UseBackups(conf.Config) error   { return n.note("backups") }
func (n *fakeNode) Restart()                       { _ = n.note("restart") }

func (n *fakeNode) note(call string) error {
	n.calls = append(n.calls, call)
	return nil
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// newSite returns the configuration that `streamgate setup` makes, with its files.
func newSite(t *testing.T, allowed ...string) conf.Config {
	t.Helper()
	files, err := nodesetup.FilesIn(t.TempDir())
	must(t, err)

	node := cli.NodeOptions{Name: "origin-1", Region: "local", Advertise: "127.0.0.1"}
	c, err := files.SiteConfig(cli.SetupOptions{NodeOptions: node, Domain: "films.test", SelfSigned: true})
	must(t, err)
	must(t, files.CreateSite(c, strings.Repeat("01", 32)))

	c.Origin.WebhookNetworks = allowed
	return c
}

func startChain(t *testing.T) string {
	t.Helper()
	chain, err := devchain.Start(t.Context(), devchain.Config{Addr: "127.0.0.1:0", ChainID: devChain, BlockTime: time.Second})
	must(t, err)
	t.Cleanup(func() { _ = chain.Close() })
	wait.Until(t, "a block with today's time", func() bool { return chain.Head().Number > 0 })
	return chain.URL()
}

func withProvider(url string) setup.ChainEntry {
	return setup.ChainEntry{Providers: []setup.ProviderEntry{{URL: url}}}
}

func wantRefusal(t *testing.T, err error, kind fault.Kind, field, text string) {
	t.Helper()
	if err == nil || fault.KindOf(err) != kind || fault.FieldOf(err) != field || !strings.Contains(fault.Public(err), text) {
		t.Errorf("got %v at %q, want %s at %q with %q", err, fault.FieldOf(err), kind, field, text)
	}
}

// countConnections starts a server on loopback.
func countConnections(t *testing.T) (*net.TCPAddr, *atomic.Int32) {
	var connections atomic.Int32
	server := httptest.NewUnstartedServer(http.NotFoundHandler())
	server.Config.ConnState = func(net.Conn, http.ConnState) { connections.Add(1) }
	server.Start()
	t.Cleanup(server.Close)
	return server.Listener.Addr().(*net.TCPAddr), &connections
}

func TestNoEntryReachesAPrivateAddress(t *testing.T) {
	private, connections := countConnections(t)
	node := &fakeNode{}
	s := New(newSite(t), studio.Settings{}, node)

	for _, scheme := range []string{"http", "https", "ws", "wss"} {
		_, err := s.SetChain(t.Context(), devChain, withProvider(scheme+"://"+private.String()+"/key"))
		wantRefusal(t, err, fault.Invalid, "/providers/0/url", "origin.webhook_networks")
	}

	_, err := s.SetMail(t.Context(), setup.MailEntry{Host: "127.0.0.1", Port: private.Port, From: "a@example.org", TestTo: "b@example.org"})
	wantRefusal(t, err, fault.Invalid, "/host", "origin.webhook_networks")

	_, err = s.SetBackups(t.Context(), setup.BucketEntry{Endpoint: private.String(), Bucket: "films", AccessKey: "AKID", SecretKey: "SKEY"})
	wantRefusal(t, err, fault.Invalid, "/endpoint", "origin.webhook_networks")

	if connections.Load() > 0 || len(node.calls) > 0 {
		t.Errorf("%d connections, calls %v", connections.Load(), node.calls)
	}
}

func TestProvidersRedirectIsNotFollowed(t *testing.T) {
	target, connections := countConnections(t)
	provider := httptest.NewServer(http.RedirectHandler("http://"+target.String(), http.StatusTemporaryRedirect))
	defer provider.Close()

	s := New(newSite(t, "127.0.0.0/8"), studio.Settings{}, &fakeNode{})
	_, err := s.SetChain(t.Context(), devChain, withProvider(provider.URL+"/key"))
	wantRefusal(t, err, fault.Invalid, "/providers/0/url", "307")
	if connections.Load() > 0 {
		t.Error("the redirect was followed")
	}
}

func TestSavedSecretGoesToNoOtherHost(t *testing.T) {
	other, connections := countConnections(t)
	saved := studio.Settings{
		Chains:  []studio.Chain{{ID: devChain, RPC: []string{"https://chain.test/key"}, DailyLimit: "1"}},
		Mail:    &studio.Mail{Host: "mail.test", Port: other.Port, User: "ida", Password: "password", From: "a@example.org"},
		Backups: &studio.Bucket{Endpoint: "https://s3.test", Name: "films", AccessKey: "AKID", SecretKey: "SKEY"},
	}
	s := New(newSite(t, "127.0.0.0/8"), saved, &fakeNode{})

	_, err := s.SetChain(t.Context(), devChain, setup.ChainEntry{Providers: []setup.ProviderEntry{{Host: other.String()}}})
	wantRefusal(t, err, fault.Invalid, "/providers/0/host", "whole URL")

	_, err = s.SetMail(t.Context(), setup.MailEntry{Host: "127.0.0.1", Port: other.Port, User: "ida", From: "a@example.org", TestTo: "b@example.org"})
	wantRefusal(t, err, fault.Invalid, "/password", "again")

	_, err = s.SetBackups(t.Context(), setup.BucketEntry{Endpoint: "http://" + other.String(), Bucket: "films"})
	wantRefusal(t, err, fault.Invalid, "/secret_key", "again")

	if connections.Load() > 0 {
		t.Error("the other host was contacted")
	}
}

func TestFileOverridesTheStudio(t *testing.T) {
	file := newSite(t, "127.0.0.0/8")
	file.Chains = []conf.Chain{{ID: devChain, RPC: []string{"https://file.test/key"}}}
	file.Origin.Claims.DailyLimits = []string{"31337 3"}
	file.Origin.Mail = conf.Mail{Server: "smtp://file.test", From: "a@example.org"}
	file.Backup.URL = t.TempDir()
	node := &fakeNode{}
	s := New(file, studio.Settings{}, node)

	entry := withProvider(startChain(t))
	_, err := s.SetChain(t.Context(), devChain, entry)
	wantRefusal(t, err, fault.Conflict, "", "chains[].rpc")
	_, err = s.SetMail(t.Context(), setup.MailEntry{})
	wantRefusal(t, err, fault.Conflict, "", "origin.mail")
	_, err = s.SetBackups(t.Context(), setup.BucketEntry{})
	wantRefusal(t, err, fault.Conflict, "", "backup.url")

	entry.Force = true
	_, err = s.SetChain(t.Context(), devChain, entry)
	must(t, err)

	got := s.Describe(t.Context())
	c := got.Chains[0]
	if c.Source != setup.InFile || !c.Overridden || c.Hosts[0] != "file.test" || c.DailyLimit != "3" || !c.DailyLimitInFile {
		t.Errorf("%+v", c)
	}
	if got.Mail.Source != setup.InFile || got.Backups.Source != setup.InFile || slices.Contains(node.calls, "restart") {
		t.Errorf("%+v after %v", got, node.calls)
	}

	file.Chains = []conf.Chain{{ID: devChain, Window: 16}}
	if c := s.saved.Load().Apply(file).Chains[0]; c.RPC[0] != entry.Providers[0].URL || c.Window != 16 || c.Guard == nil {
		t.Errorf("without rpc in the file: %+v", c)
	}
}

func TestExistingClusterMustOptIn(t *testing.T) {
	file := newSite(t)
	file.Origin.StudioSetup = false
	s := New(file, studio.Settings{}, &fakeNode{})

	_, err := s.SetChain(t.Context(), devChain, withProvider("https://chain.test/key"))
	wantRefusal(t, err, fault.Conflict, "", "origin.studio_setup")
}

func TestNewChainWaitsForTheEndOfAShowButANewKeyDoesNot(t *testing.T) {
	url := startChain(t)
	node := &fakeNode{isLive: true}
	file := newSite(t, "127.0.0.0/8")

	_, err := New(file, studio.Settings{}, node).SetChain(t.Context(), devChain, withProvider(url))
	wantRefusal(t, err, fault.Conflict, "", "a show is live")

	saved := studio.Settings{Chains: []studio.Chain{{ID: devChain, RPC: []string{"https://chain.test/key"}, DailyLimit: "1"}}}
	_, err = New(file, saved, node).SetChain(t.Context(), devChain, withProvider(" “"+strings.ToUpper(url)+"”\n"))
	if err != nil || !slices.Equal(node.calls, []string{"store", "chains"}) {
		t.Errorf("%v, %v", err, node.calls)
	}
}

func TestDescriptionNamesTheNodesThatAChangeDoesNotReachAndNoSecret(t *testing.T) {
	nodeWith := func(name model.NodeName, role model.Role, chains ...model.ChainID) api.NodeFacts {
		n := api.NodeFacts{Node: model.Node{Name: name, Roles: []model.Role{role}, Chains: chains}, Status: &model.NodeStatus{}}
		for _, id := range chains {
			n.Status.Chains = append(n.Status.Chains, model.ChainStatus{Chain: id})
		}
		return n
	}
	node := &fakeNode{others: []api.NodeFacts{nodeWith("origin-1", model.WatcherRole, 8453), nodeWith("watcher-2", model.WatcherRole, 8453),
		nodeWith("edge-new", model.EdgeRole, 8453), nodeWith("edge-old", model.EdgeRole), nodeWith("dns", model.DNSRole)}}
	saved := studio.Settings{
		Chains:  []studio.Chain{{ID: 8453, RPC: []string{"https://SECRET:SECRET@a.test/SECRET?SECRET", "wss://a.test/SECRET"}, DailyLimit: "1"}},
		Mail:    &studio.Mail{Host: "mail.test", Port: 587, User: "SECRET", Password: "SECRET", From: "a@example.org"},
		Backups: &studio.Bucket{Name: "films", AccessKey: "SECRET", SecretKey: "SECRET"},
	}

	got, err := json.Marshal(New(newSite(t), saved, node).Describe(t.Context()))
	must(t, err)
	for _, want := range []string{`"hosts":["a.test"]`, `"other_watchers":["watcher-2"]`, `"unknown_to":["edge-old"]`} {
		if !strings.Contains(string(got), want) || strings.Contains(string(got), "SECRET") {
			t.Errorf("want %s in %s", want, got)
		}
	}
}

func TestRealChainComesBeforeTheTestNetwork(t *testing.T) {
	var s studio.Settings
	for _, id := range []model.ChainID{84532, 8453, 11155111, 137} {
		must(t, putChain(&s, studio.Chain{ID: id}))
	}

	if got := []model.ChainID{s.Chains[0].ID, s.Chains[1].ID, s.Chains[2].ID}; !slices.Equal(got, []model.ChainID{8453, 137, 84532}) {
		t.Errorf("got %v", got)
	}
}

func TestEndpointIsReadAsProvidersShowIt(t *testing.T) {
	for typed, want := range map[string]string{
		" S3.eu-central-003.example.net ":   "https://s3.eu-central-003.example.net",
		"https://account.example.net/films": "https://account.example.net",
		"https://s3.example.net/":           "https://s3.example.net",
		"https://s3.example.net/other":      "",
		"https://key:secret@s3.example.net": "",
		"file:///etc":                       "",
	} {
		if got, err := readEndpoint(typed, "films"); got != want || (err != nil) != (want == "") {
			t.Errorf("%q: got %q, %v", typed, got, err)
		}
	}
}

func TestKindOfTLSIsTriedOnAnUnusualPort(t *testing.T) {
	withTLS := httptest.NewTLSServer(http.NotFoundHandler())
	defer withTLS.Close()
	plain, _ := countConnections(t)
	guard := studio.Guard(newSite(t, "127.0.0.0/8"))

	for port, want := range map[int]bool{withTLS.Listener.Addr().(*net.TCPAddr).Port: true, plain.Port: false} {
		if got := beginsWithTLS(t.Context(), guard, studio.Mail{Host: "127.0.0.1", Port: port}); got != want {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}

func TestProvidersDashboardIsToldFromItsEndpoint(t *testing.T) {
	page := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "<html>") }))
	defer page.Close()

	_, err := New(newSite(t, "127.0.0.0/8"), studio.Settings{}, &fakeNode{}).SetChain(t.Context(), devChain, withProvider(page.URL))
	wantRefusal(t, err, fault.Invalid, "/providers/0/url", "has a web page")
}
