package provider

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc"
)

func TestProviderWithAnExhaustedQuotaIsPausedForMinutes(t *testing.T) {
	asked := 0
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		asked++
		w.WriteHeader(http.StatusPaymentRequired)
	}))
	defer s.Close()
	p := newFakePool(t, 1, nil)
	spent := p.endpoints()[0]
	c, err := chains.New(chains.Config{ID: 1, RPC: []string{s.URL}})
	if err != nil {
		t.Fatal(err)
	}
	dial := Dialer(c, rpc.NewMetrics(prometheus.NewRegistry()))
	for range 5 {
		spent.force(time.Now()) // no other provider
		if _, err := dial(t.Context(), c.Providers[0], spent); err == nil {
			t.Fatal("connected")
		}
	}
	if asked != 1 {
		t.Errorf("%d requests, want 1", asked)
	}
	if in := time.Now().Add(5 * time.Minute); spent.preference(in).shut != 2 {
		t.Errorf("in five minutes %+v, %+v", spent.preference(in), spent.status(in))
	}
}
