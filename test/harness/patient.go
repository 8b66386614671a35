package harness

import (
	"context"
	"net/http"
	"testing"

	"github.com/streamgate/streamgate/test/harness/viewer"
)

// Patient is a cluster whose viewers wait for a decision, as viewer.Client.Patient describes. Tests
// that look at suspension or overload call the methods of the embedded Cluster.
type Patient struct{ *Cluster }

// Viewer returns a patient viewer client that shares the cluster's HTTP/2 connections.
func (p Patient) Viewer() viewer.Client { return p.Cluster.Viewer().Patient() }

// Open opens a session. A refusal is returned as an error.
func (p Patient) Open(t testing.TB, edge, token, video string) (Session, error) {
	v := p.NewViewer().Patient()
	defer v.HTTP.CloseIdleConnections()
	return v.Open(t.Context(), edge, token, video)
}

// Watch signs in and opens a session, which must succeed.
func (p Patient) Watch(t testing.TB, edge string, w Wallet) Session {
	t.Helper()
	s, err := p.Open(t, edge, p.Login(t, edge, w), p.Video)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// Get fetches a URL over HTTP/2.
func (p Patient) Get(ctx context.Context, url string) (Answer, error) {
	return p.Viewer().Get(ctx, url)
}

// Served returns nil if url answers 200.
func (p Patient) Served(ctx context.Context, url string) error { return p.Viewer().Served(ctx, url) }

// Refused returns nil if url answers with this status and problem. If that is a 503, it does not wait.
func (p Patient) Refused(ctx context.Context, url string, status int, problem string) error {
	if status == http.StatusServiceUnavailable {
		return p.Cluster.Refused(ctx, url, status, problem)
	}
	return p.Viewer().Refused(ctx, url, status, problem)
}
