package node

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/net/dns/dnsmessage"

	"github.com/streamgate/streamgate/actors/admin/operate"
	"github.com/streamgate/streamgate/actors/admin/verdict"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/internal/obs/health"
)

func TestNewVersionDrainsOnlyAnEdge(t *testing.T) {
	for _, role := range []model.Role{model.EdgeRole, model.OriginRole} {
		b := &Base{Version: "2", Drain: operate.NewSwitch(), Trial: verdict.NewStanding(model.TrialProven)}
		b.Conf.Roles, b.Conf.Node.DataDir = []model.Role{role}, t.TempDir()
		if err := os.Mkdir(filepath.Join(b.Conf.Node.DataDir, "db"), 0o700); err != nil {
			t.Fatal(err)
		}
		err := b.openTrial(nil)
		if trial, _ := b.Trial.Trial(); err != nil || trial.Stage != model.TrialWaiting || b.Drain.Draining() != (role == model.EdgeRole) {
			t.Errorf("%s: %+v, draining %v, %v", role, trial, b.Drain.Draining(), err)
		}
		if b.stand(model.Trial{Stage: model.TrialPassed}); b.Drain.Draining() {
			t.Errorf("%s drains after it has passed", role)
		}
	}
}

func TestReadinessOfARoleFollowsTheTrialButNotTheChain(t *testing.T) {
	for code, want := range map[string]string{ // ready for no role, an edge and an origin
		chainStale: "no yes yes", "disk-full": "no no yes", "draining": "no no yes", onTrial: "no no no", trialFailed: "no no no", "removed": "no no no",
	} {
		b := &Base{Health: &health.Registry{}}
		b.Health.Add(func() []health.Reason { return []health.Reason{{Code: code}} })
		admin, err := obs.NewAdmin("127.0.0.1:0", prometheus.NewRegistry(), b.Health.Report)
		if err != nil {
			t.Fatal(err)
		}
		b.reportRoles(admin)
		ctx, stop := context.WithCancel(t.Context())
		ended := make(chan error)
		go func() { ended <- admin.Run(ctx) }()
		var got []string
		for _, role := range []string{"", "edge", "origin"} {
			r, err := http.Get("http://" + admin.Addr() + "/readyz?role=" + role)
			if err != nil {
				t.Fatal(err)
			}
			r.Body.Close()
			got = append(got, map[int]string{200: "yes", 503: "no"}[r.StatusCode])
		}
		if stop(); <-ended != nil || strings.Join(got, " ") != want {
			t.Errorf("%s: %v, want %s", code, got, want)
		}
	}
}

func TestOnlyItsOwnProblemsHoldAReleaseBack(t *testing.T) {
	reasons := append(trialReasons(model.Trial{Stage: model.TrialWaiting}, "2"), health.Reason{Code: noWatcher, Says: "chain"},
		health.Reason{Code: "database-failing", Says: "database"}, health.Reason{Code: "busy", Says: "busy", Warning: true})
	if got := ownProblem(reasons); got != "" {
		t.Errorf("held back by %q", got)
	}
	if got := ownProblem(append(reasons, health.Reason{Code: "other", Says: "broken"})); got != "broken" {
		t.Errorf("held back by %q, want broken", got)
	}
}

func TestErrorsOfAnOriginDoNotCountAgainstAnEdge(t *testing.T) {
	reg := prometheus.NewRegistry()
	counter := func(name string) *prometheus.CounterVec {
		c := prometheus.NewCounterVec(prometheus.CounterOpts{Name: name, Help: name}, []string{"outcome"})
		reg.MustRegister(c)
		return c
	}
	requests, calls, c := counter("streamgate_edge_requests_total"), counter("streamgate_fill_calls_total"), &viewerCounter{metrics: reg}
	requests.WithLabelValues("internal").Add(7)
	calls.WithLabelValues("internal").Inc()
	c.read()
	for outcome, n := range map[string]float64{"hit": 100, "unavailable": 20, "internal": 3} {
		requests.WithLabelValues(outcome).Add(n)
	}
	if got := c.read(); got != (verdict.Counts{Requests: 130, Errors: 3}) {
		t.Errorf("got %+v", got)
	}
}

func TestOriginMustKnowItsTokenAndRefuseOthers(t *testing.T) {
	for _, c := range []struct {
		with, without int
		problem       string
	}{{200, 401, ""}, {500, 401, "got status 500"}, {200, 200, "admitted a caller without a token"}} {
		s := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.WriteHeader(map[string]int{"Bearer secret": c.with, "": c.without}[r.Header.Get("Authorization")])
		}))
		err := askAPI(t.Context(), s.Listener.Addr().String(), "https://origin.example", "secret")
		s.Close()
		q := timed(t.Context(), "api", "h2", "API", func(context.Context) error { return err })
		if (q.Problem == "") != (c.problem == "") || !strings.Contains(q.Problem, c.problem) || q.Wrong != (c.without == 200) {
			t.Errorf("%+v: got %+v", c, q)
		}
	}
}

func TestDNSServerMustHaveItsZone(t *testing.T) {
	conn, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	go func() { // ends with conn
		for buffer := make([]byte, 512); ; {
			var m dnsmessage.Message
			n, from, err := conn.ReadFrom(buffer)
			if err != nil || m.Unpack(buffer[:n]) != nil {
				return
			}
			if name := m.Questions[0].Name; name.String() == "video.example." {
				m.Answers = []dnsmessage.Resource{{Header: dnsmessage.ResourceHeader{Name: name}, Body: &dnsmessage.SOAResource{NS: name, MBox: name}}}
			}
			answer, _ := m.Pack()
			_, _ = conn.WriteTo(answer, from)
		}
	}()
	for zone, has := range map[string]bool{"video.example": true, "other.example": false} {
		if err := askZone(t.Context(), conn.LocalAddr().String(), zone, 0); (err == nil) != has {
			t.Errorf("%s: %v", zone, err)
		}
	}
}
