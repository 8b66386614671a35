package passive_test

import (
	"context"
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/node/passive"
)

// server is a machine with an origin.
type server struct {
	t      *testing.T
	conf   conf.Config
	guard  *passive.Guard
	public *httptest.Server
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// newServer listens, but has no origin running. Its master key repeats a digit.
func newServer(t *testing.T, name model.NodeName, key string) *server {
	s := &server{t: t, conf: conf.Default()}
	s.public = httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.guard.Answer(http.NotFoundHandler()).ServeHTTP(w, r)
	}))
	s.public.Config.ErrorLog = log.New(io.Discard, "", 0)
	t.Cleanup(s.public.Close)

	s.conf.Node.Name, s.conf.Node.DataDir = name, t.TempDir()
	s.conf.Origin.MasterKeyFile = filepath.Join(s.conf.Node.DataDir, "master.key")
	must(t, os.WriteFile(s.conf.Origin.MasterKeyFile, []byte(strings.Repeat(key, 64)), 0o600))
	return s
}

func (s *server) addr() string { return s.public.Listener.Addr().String() }

// decide starts the origin without serving.
func (s *server) decide() *server {
	var err error
	s.guard, err = passive.Open(s.t.Context(), s.conf, false, zap.NewNop())
	must(s.t, err)
	return s
}

func (s *server) serve() *server {
	s.decide().public.StartTLS()
	return s
}

func copyOf(t *testing.T, original passive.Original, isTrial bool) *server {
	s := newServer(t, "origin-1", "1")
	must(t, passive.Restored(original, isTrial).Write(s.conf))
	return s
}

func at(addrs ...string) passive.Original {
	return passive.Original{Host: "studio.example.org", Public: addrs}
}

func (s *server) want(code, says string) {
	s.t.Helper()
	var got string
	for _, r := range s.guard.Check() {
		got += r.Code + ": " + r.Says
	}

	isPassive := code == passive.Code
	if !strings.HasPrefix(got, code) || !strings.Contains(got, says) || (code == "") != (got == "") || s.guard.IsPassive() != isPassive {
		s.t.Errorf("got %q, want %s: %s", got, code, says)
	}
}

func TestCopyStaysPassiveAfterItsOriginalHasAnsweredUntilItIsActivated(t *testing.T) {
	original := newServer(t, "origin-1", "1").serve()
	restored := copyOf(t, at(original.addr()), false)

	restored.decide().want(passive.Code, original.addr())
	original.want("", "") // the copy has done nothing

	original.public.Close()
	restored.decide().want(passive.Code, original.addr())

	must(t, passive.Read(restored.conf).Activated().Write(restored.conf))
	rebuilt, rebuild := context.WithCancel(t.Context())
	must(t, restored.guard.Run(rebuilt, rebuild))
	restored.decide().want("", "")
}

func TestTrialAndCopyWithADamagedFileArePassiveWithoutAnOriginal(t *testing.T) {
	trial := copyOf(t, at(), true)
	trial.decide().want(passive.Code, "trial")

	must(t, os.Truncate(passive.File(trial.conf), 10))
	trial.decide().want(passive.Code, passive.File(trial.conf))

	must(t, passive.Read(trial.conf).Activated().Write(trial.conf))
	trial.decide().want("", "")
}

func TestOnlyTheOriginalCountsAtItsAddresses(t *testing.T) {
	echo := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("StreamGate-Copy", r.Header.Get("StreamGate-Copy"))
	}))
	defer echo.Close()
	gone := newServer(t, "origin-1", "1").serve()
	gone.public.Close()

	for name, addr := range map[string]string{
		"nobody":                gone.addr(),
		"a stranger who echoes": echo.Listener.Addr().String(),
		"another site":          newServer(t, "origin-1", "2").serve().addr(),
		"a shared origin":       newServer(t, "origin-2", "1").serve().addr(),
		"a trial":               copyOf(t, at(), true).serve().addr(),
	} {
		if restored := copyOf(t, at(addr), false).decide(); restored.guard.IsPassive() {
			t.Errorf("%s was taken for the original", name)
		}
	}
}

func TestCopyIsNotItsOwnOriginalWhenTheNameLeadsToIt(t *testing.T) {
	restored := newServer(t, "origin-1", "1")
	must(t, passive.Restored(at(restored.addr()), false).Write(restored.conf))
	restored.guard, _ = passive.Open(canceled(t), restored.conf, false, zap.NewNop())
	restored.public.StartTLS()

	state := passive.Read(restored.conf)
	state.WasActive = true
	if found, err := state.FindOriginal(t.Context(), restored.conf); found != "" || err != nil {
		t.Errorf("found %q, %v", found, err)
	}
	restored.want("", "")
}

func canceled(t *testing.T) context.Context {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	return ctx
}

func TestOriginalThatReturnsLearnsThatItsCopyHasServed(t *testing.T) {
	original := newServer(t, "origin-1", "1")
	restored := copyOf(t, at(original.addr()), false)
	restored.conf.Cluster.AdvertiseHost = "198.51.100.7"
	state := passive.Read(restored.conf)
	state.WasActive = true
	must(t, state.Write(restored.conf))

	original.serve()
	restored.decide().want(passive.Code, original.addr())
	original.want(passive.RivalCode, "198.51.100.7")
}

func TestOldAddressIsLeftAloneAfterAMonth(t *testing.T) {
	original := newServer(t, "origin-1", "1").serve()
	restored := copyOf(t, at(original.addr()), false)
	state := passive.Read(restored.conf)
	state.Since = time.Now().AddDate(0, 0, -31)
	must(t, state.Write(restored.conf))

	restored.decide().want("", "")
}

func TestOriginalOfAnOlderReleaseIsKnownByItsCertificate(t *testing.T) {
	ca, err := tlsutil.NewAuthority(t.TempDir())
	must(t, err)
	certify := func(name model.NodeName) tlsutil.Files {
		files, err := ca.Node(name, []model.Role{model.OriginRole})
		must(t, err)
		return files
	}

	for name, want := range map[model.NodeName]bool{"origin-1": true, "origin-2": false} {
		certs, err := tlsutil.Load(certify(name))
		must(t, err)
		peer := httptest.NewUnstartedServer(http.NotFoundHandler())
		peer.TLS = certs.Server()
		peer.StartTLS()
		defer peer.Close()

		restored := copyOf(t, passive.Original{Peer: peer.Listener.Addr().String()}, false)
		restored.conf.Cluster.TLS = conf.TLS(certify("origin-1"))
		if got := restored.decide().guard.IsPassive(); got != want {
			t.Errorf("with %s at the old address, passive is %v", name, got)
		}
	}
}

func TestAddressesOfASiteIncludeItsNameAndItsPublicPort(t *testing.T) {
	c := conf.Default()
	c.Origin.PublicURL, c.Origin.Addr = "https://studio.example.org", "127.0.0.1:7443"
	c.Cluster.AdvertiseHost, c.Cluster.PeerAddr = "10.0.0.5", "[::]:7948"
	c.Node.PublicAddresses = []string{"10.0.0.5", "2001:db8::1"}

	got := passive.OriginalOf(c)
	const want = "studio.example.org:443 10.0.0.5:7443 10.0.0.5:443 [2001:db8::1]:7443 [2001:db8::1]:443"
	if strings.Join(got.Public, " ") != want || got.Peer != "10.0.0.5:7948" {
		t.Errorf("got %+v", got)
	}
}

func TestReadOnlySendsNoChange(t *testing.T) {
	methods := make(chan string, 3)
	api := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { methods <- r.Method }))
	defer api.Close()

	for _, method := range []string{http.MethodPost, http.MethodDelete, http.MethodGet} {
		request, err := http.NewRequestWithContext(t.Context(), method, api.URL, nil)
		must(t, err)
		response, err := (&http.Client{Transport: passive.ReadOnly{}}).Do(request)
		if err == nil {
			response.Body.Close()
		}
		if errors.Is(err, passive.ErrPassive) == (method == http.MethodGet) {
			t.Errorf("%s: %v", method, err)
		}
	}
	if first := <-methods; first != http.MethodGet {
		t.Errorf("the server got %s", first)
	}
}
