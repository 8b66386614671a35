package rest_test

import (
	"context"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/graceful"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/origin/rest"
)

func TestRequestsUnderWayAreAnsweredWhenTheServerStops(t *testing.T) {
	ca, err := tlsutil.NewAuthority(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	files, err := ca.Node("origin-1", []model.Role{model.OriginRole})
	if err != nil {
		t.Fatal(err)
	}
	certs, err := tlsutil.Load(files)
	if err != nil {
		t.Fatal(err)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	began, stopping := make(chan struct{}), make(chan struct{})
	h := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		close(began)
		<-stopping
		select { // longer than idle connections may stay
		case <-time.After(2 * graceful.FarewellTime):
			_, _ = io.WriteString(w, "done")
		case <-t.Context().Done():
		}
	})
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- rest.Serve(ctx, ln, certs.Server(), h, func() { close(stopping) }, zap.NewNop()) }()
	tr := &http.Transport{TLSClientConfig: certs.ClientOf(model.OriginRole), ForceAttemptHTTP2: true}
	defer tr.CloseIdleConnections()
	go func() { <-began; stop() }()
	resp, err := (&http.Client{Transport: tr}).Get("https://" + ln.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if body, err := io.ReadAll(resp.Body); string(body) != "done" || err != nil || resp.ProtoMajor != 2 {
		t.Errorf("HTTP/%d, %q, %v", resp.ProtoMajor, body, err)
	}
	if err := <-ended; err != nil {
		t.Error(err)
	}
	if c, err := tls.Dial("tcp", ln.Addr().String(), certs.ClientOf(model.OriginRole)); err == nil {
		c.Close()
		t.Error("the server still accepts connections")
	}
}
