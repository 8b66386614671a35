package apimodel

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const cookieName = "__Host-studio"

// object is a JSON request body.
type object = map[string]any

// cluster is an origin and an edge, and the driver that carries out steps on them.
type cluster struct {
	*harness.Deployment
	ctx          context.Context
	world        *world
	origin, edge *harness.Node
	receiver     *httptest.Server // of webhooks
	films        [][]byte
	wallets      map[string]viewer.Wallet
	logins       map[string]string // viewers' bearer tokens
	failed       map[string]bool   // waits, by their descriptions
}

// makeFilms returns two films of one and two seconds, and junk.
func makeFilms(t *testing.T) (films [][]byte) {
	for seconds := range junk {
		film, err := os.ReadFile(harness.Film(t, "160x90", seconds+1))
		if err != nil {
			t.Fatal(err)
		}
		films = append(films, film)
	}
	return append(films, bytes.Repeat([]byte("not a video "), 300))
}

func start(t *testing.T, w *world, films [][]byte) *cluster {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	receiver := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	t.Cleanup(receiver.Close)
	c := &cluster{Deployment: harness.Deploy(t), ctx: t.Context(), world: w, receiver: receiver, films: films,
		wallets: map[string]viewer.Wallet{}, logins: map[string]string{}, failed: map[string]bool{}}
	t.Cleanup(c.HTTP().CloseIdleConnections)
	w.admin.secret = c.AdminToken
	var err error
	c.origin, err = c.Add("origin-1", netlab.Loopback, model.OriginRole, model.WatcherRole) // a watcher decides allow lists too
	must(err)
	c.origin.Config.Cluster.CAKey = c.Path("ca.key")
	c.origin.Config.Origin.WebhookNetworks = []string{"127.0.0.1/32"}
	c.edge, err = c.Add("edge-1", netlab.Loopback, model.EdgeRole)
	must(err)
	c.edge.Config.Edge.MaxPerWallet = 1000 // the model's viewers never close a session
	must(c.Start(c.ctx))
	for _, name := range slices.Concat(people, []string{"alice", "bob", stranger}) {
		c.wallets[name], err = viewer.NewWallet(name)
		must(err)
	}
	for _, name := range []string{"alice", "bob"} {
		must(c.eventually(name+" signs in", func() (err error) {
			c.logins[name], err = c.Viewer().Login(c.ctx, c.edge.Base, c.wallets[name])
			return err
		}))
	}
	return c
}

// crash kills a node with SIGKILL and starts it again.
func (c *cluster) crash(n *harness.Node) error {
	n.Kill()
	c.HTTP().CloseIdleConnections()
	return c.Start(c.ctx)
}

// reboot stops a node with SIGTERM and starts it again.
func (c *cluster) reboot(n *harness.Node) error {
	c.HTTP().CloseIdleConnections()
	if err := n.Stop(); err != nil {
		return err
	}
	return c.Start(c.ctx)
}

// eventually waits for something that the cluster does in the background. It does not wait for what has failed
// before, or -keep-going would take hours.
func (c *cluster) eventually(what string, ask func() error) error {
	err := wait.Within(c.ctx, *patience, what, func(context.Context) error {
		err := ask()
		if err != nil && c.failed[what] {
			return fmt.Errorf("%w: %w", wait.ErrPermanent, err)
		}
		return err
	})
	c.failed[what] = err != nil
	return err
}

// request sends a request such as "GET /v1/keys" to the origin. The caller may be nil.
func (c *cluster) request(ctx context.Context, by *grant, route string, header http.Header, body io.Reader) (viewer.Answer, error) {
	method, path, _ := strings.Cut(route, " ")
	ctx, cancel := context.WithTimeout(ctx, wait.HangBound)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, method, c.Origin+path, body)
	if err != nil {
		return viewer.Answer{}, err
	}
	req.Header = header
	switch {
	case by == nil:
	case by.kind == studioSession:
		req.AddCookie(&http.Cookie{Name: cookieName, Value: by.secret})
	case by.kind == uploadLink:
		req.URL.RawQuery = "link=" + by.secret
	default:
		req.Header.Set("Authorization", "Bearer "+by.secret)
	}
	resp, err := c.HTTP().Do(req)
	if err != nil {
		return viewer.Answer{}, err
	}
	if method == http.MethodHead { // a refusal has the type of a problem, but no body
		return viewer.Answer{Status: resp.StatusCode, Header: resp.Header}, resp.Body.Close()
	}
	return viewer.ReadAnswer(resp)
}

// call sends JSON to the origin and compares the status. It decodes a successful answer into out, unless that is nil.
func (c *cluster) call(by *grant, want *verdict, route string, in, out any) error {
	_, err := c.exchange(by, want, route, in, out)
	return err
}

// exchange is call, and also returns the answer.
func (c *cluster) exchange(by *grant, want *verdict, route string, in, out any) (a viewer.Answer, err error) {
	var body []byte
	header := http.Header{}
	if in != nil {
		header.Set("Content-Type", "application/json")
		if body, err = json.Marshal(c.withAddresses(in)); err != nil {
			return a, err
		}
	}
	if a, err = c.request(c.ctx, by, route, header, bytes.NewReader(body)); err != nil {
		return a, err
	}
	if err := want.check(route, a); err != nil || !want.ok() || out == nil {
		return a, err
	}
	return a, json.Unmarshal(a.Body, out)
}

// withAddresses translates the model's gates in a request body into the API's.
func (c *cluster) withAddresses(in any) any {
	switch in := in.(type) {
	case object:
		out := object{}
		for name, value := range in {
			out[name] = c.withAddresses(value)
		}
		return out
	case gate:
		if len(in) == 0 {
			return object{"public": true}
		}
		var allow []string
		for _, name := range in {
			allow = append(allow, c.wallets[name].Address)
		}
		return object{"allow": allow}
	}
	return in
}

// check returns an error if the answer's status is not the expected one.
func (v *verdict) check(what string, a viewer.Answer) error {
	if slices.Contains(v.statuses(), a.Status) {
		return nil
	}
	return fmt.Errorf("%s: got %s, the model has %v", what, strings.TrimSpace(fmt.Sprint(a.Status, " ", a.Detail)), v)
}

// differ returns an error unless the cluster's value equals the model's.
func differ[T any](what string, got, want T) error {
	if reflect.DeepEqual(got, want) {
		return nil
	}
	return fmt.Errorf("%s: got %+v, the model has %+v", what, got, want)
}

// differSets is differ for lists in any order. It names only the differences.
func differSets(what string, got, want []string) error {
	var extra []string
	missing := slices.Clone(want)
	for _, one := range got {
		if i := slices.Index(missing, one); i >= 0 {
			missing = slices.Delete(missing, i, i+1)
		} else {
			extra = append(extra, one)
		}
	}
	if len(extra)+len(missing) == 0 {
		return nil
	}
	return fmt.Errorf("%s: unexpected %q, missing %q", what, extra, missing)
}
