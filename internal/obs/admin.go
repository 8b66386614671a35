package obs

import (
	"context"
	"errors"
	"net"
	"net/http"
	"net/http/pprof"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

// Admin serves a node's metrics, profiles and health on a private listener.
type Admin struct {
	listener net.Listener
	server   *http.Server
	mux      *http.ServeMux
	roles    map[string]func() (bool, string)
}

// NewAdmin listens on addr. Report returns whether the node is ready, with the reasons and
// warnings as text.
func NewAdmin(addr string, reg *prometheus.Registry, report func() (ready bool, text string)) (*Admin, error) {
	ln, err := net.Listen("tcp", addr)
	if err != nil {
		return nil, err
	}
	mux, roles := http.NewServeMux(), map[string]func() (bool, string){}
	mux.Handle("GET /metrics", promhttp.HandlerFor(reg, promhttp.HandlerOpts{EnableOpenMetrics: true, Timeout: 10 * time.Second}))
	mux.HandleFunc("GET /debug/pprof/", pprof.Index)
	mux.HandleFunc("GET /debug/pprof/cmdline", pprof.Cmdline)
	mux.HandleFunc("GET /debug/pprof/profile", pprof.Profile)
	mux.HandleFunc("GET /debug/pprof/symbol", pprof.Symbol)
	mux.HandleFunc("GET /debug/pprof/trace", pprof.Trace)
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) { writeText(w, http.StatusOK, "ok") })
	mux.HandleFunc("GET /readyz", func(w http.ResponseWriter, r *http.Request) {
		status, report := http.StatusOK, report
		if ofRole := roles[r.URL.Query().Get("role")]; ofRole != nil {
			report = ofRole
		}
		ready, text := report()
		if !ready {
			status = http.StatusServiceUnavailable
		}
		writeText(w, status, text)
	})
	// There is no write timeout, because a profile may take any time.
	return &Admin{ln, &http.Server{Handler: mux, ReadHeaderTimeout: 5 * time.Second, IdleTimeout: time.Minute}, mux, roles}, nil
}

// Addr returns the address on which it listens.
func (a *Admin) Addr() string { return a.listener.Addr().String() }

// Serve adds a handler. Call it before Run.
func (a *Admin) Serve(pattern string, h http.Handler) { a.mux.Handle(pattern, h) }

// ReportRole sets the report for GET /readyz?role=ROLE. Call it before Run.
func (a *Admin) ReportRole(role string, report func() (ready bool, text string)) {
	a.roles[role] = report
}

// Run serves until ctx ends.
func (a *Admin) Run(ctx context.Context) error {
	stop := context.AfterFunc(ctx, func() { _ = a.server.Close() }) // no graceful shutdown for a private listener
	defer stop()
	if err := a.server.Serve(a.listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

func writeText(w http.ResponseWriter, status int, text string) {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.WriteHeader(status)
	_, _ = w.Write([]byte(text + "\n")) // fails only if the client is gone
}
