package proxy

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/ports"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// holder is the first account of every dev chain.
var holder = harness.Wallet{Address: "0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266", Key: "0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80"}

func TestClusterBehindTheProxiesOfTheManual(t *testing.T) {
	d, block := harness.Deploy(t), ports.For(t)
	add := func(name string, settings, port int, roles ...model.Role) *harness.Node {
		n, err := d.Add(name, netlab.Loopback, roles...)
		must(t, err)
		configure(t, n, settings, block.Addr(port))
		n.Config.Edge.Domains = []string{block.Addr(1), block.Addr(2)}
		return n
	}
	origin, first, second := add("origin-1", 0, 0, model.OriginRole, model.WatcherRole), add("edge-1", 0, 1, model.EdgeRole), add("edge-2", 1, 2, model.EdgeRole)
	must(t, d.Start(t.Context()))
	startNginx(t, first.Config, origin.Config)
	startHAProxy(t, second.Config, block.Addr(3))
	d.Origin = origin.Config.Origin.PublicURL

	film := harness.TinyFilm(t)
	content, err := os.ReadFile(film)
	must(t, err)
	large := d.Path("large.mp4") // needs two requests; the padding is a "free" box of 40 MiB
	must(t, os.WriteFile(large, append(append(content, "\x02\x80\x00\x00free"...), make([]byte, 40<<20-8)...), 0o600))
	video, err := d.Publish(t.Context(), large, "behind a proxy", json.RawMessage(`{"allow":["`+holder.Address+`"]}`))
	must(t, err)

	t.Run("the origin trusts nginx, and warns of others", func(t *testing.T) {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, origin.Base+"/healthz", nil)
		must(t, err)
		r.Header.Set("X-Forwarded-For", "203.0.113.7")
		resp, err := (&http.Transport{TLSClientConfig: d.TLS(), DialContext: dialerAt("127.0.0.2").DialContext, DisableKeepAlives: true}).RoundTrip(r)
		must(t, err)
		must(t, resp.Body.Close())
		wait.Until(t, "the only hint names 127.0.0.2", func() bool {
			log, _ := os.ReadFile(origin.Log) // retried
			return strings.Contains(string(log), `"peer":"127.0.0.2:`)
		})
	})
	t.Run("HAProxy's health check passes", func(t *testing.T) {
		wait.Eventually(t, "health check", func(ctx context.Context) error {
			a, err := d.Get(ctx, "http://"+block.Addr(3)+"/;csv")
			if err == nil && !strings.Contains(string(a.Body), "L7OK") {
				return fmt.Errorf("statistics: %s", a.Body)
			}
			return err
		})
	})
	for name, node := range map[string]*harness.Node{"nginx": first, "HAProxy": second} {
		edge := node.Config.Edge.PublicURL
		t.Run(name+" passes playback and events", func(t *testing.T) {
			token := d.Login(t, edge, holder)
			s, err := d.Open(t, edge, token, string(video))
			must(t, err)
			if !strings.HasPrefix(s.HLS, edge+"/") {
				t.Fatalf("the session bypasses %s", edge)
			}
			must(t, d.Served(t.Context(), s.HLS))
			must(t, d.Served(t.Context(), s.URL("key/0")))
			select {
			case <-d.Events(t, s):
			case <-time.After(wait.HangBound):
				t.Error("the first event did not arrive")
			}
		})
		t.Run(name+" passes the viewer's address", func(t *testing.T) {
			var begun struct {
				Code string `json:"user_code"`
			}
			post(t, d, "127.0.0.2", edge+"/v1/auth/device", `{"video":"`+string(video)+`"}`, &begun)
			for phone, want := range map[string]bool{"127.0.0.2": true, "127.0.0.3": false} {
				var typed struct {
					Screen struct {
						Same bool `json:"same_network"`
					}
				}
				post(t, d, phone, edge+"/v1/auth/device/typed", `{"user_code":"`+begun.Code+`"}`, &typed)
				if typed.Screen.Same != want {
					t.Errorf("phone at %s: same network is %v", phone, typed.Screen.Same)
				}
			}
		})
		t.Run("the edge behind "+name+" has no UDP port", func(t *testing.T) {
			udp, err := net.ListenPacket("udp", node.Config.Edge.Addr)
			must(t, err)
			must(t, udp.Close())
		})
	}
}

// post sends a request from an address, with a forged X-Forwarded-For that is the same for all.
func post(t *testing.T, d *harness.Deployment, from, url, body string, out any) {
	t.Helper()
	tr := &http.Transport{TLSClientConfig: d.TLS(), DialContext: dialerAt(from).DialContext, ForceAttemptHTTP2: true}
	defer tr.CloseIdleConnections()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, url, strings.NewReader(body))
	must(t, err)
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("X-Forwarded-For", "203.0.113.7")
	resp, err := tr.RoundTrip(r)
	must(t, err)
	a, err := harness.ReadAnswer(resp)
	must(t, err)
	if resp.StatusCode >= 300 || resp.Header.Get("Alt-Svc") != "" {
		t.Fatalf("%s: %s, Alt-Svc %q: %s", url, resp.Status, resp.Header.Get("Alt-Svc"), a.Body)
	}
	must(t, json.Unmarshal(a.Body, out))
}
