package api_test

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// passFails adds an event pass.failed.
func (w *origin) passFails(holder model.Wallet, data model.PassData) {
	w.t.Helper()
	data.Chain, data.Contract, data.Reason = 1, wallet, "out of gas"
	raw, err := json.Marshal(data)
	must(w.t, err)
	e := model.Event{Key: data.Step, Type: model.PassFailed, Time: time.Now(), Wallet: holder, Data: raw}
	must(w.t, w.events.Append(w.t.Context(), e))
}

func TestPassFailureWithoutAWalletIsListedAndNotErased(t *testing.T) {
	w := open(t, cluster{})
	w.passFails(model.Wallet{}, model.PassData{Step: "deploy"})
	w.passFails(wallet, model.PassData{Step: "mint", Token: "7"})
	wantSteps := func(query string, want ...string) {
		t.Helper()
		var page struct {
			Events []struct{ Data model.PassData }
		}
		w.want(200, &page, "GET", "/v1/events?"+query, "")
		var got []string
		for _, e := range page.Events {
			got = append(got, e.Data.Step)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: %v, want %v", query, got, want)
		}
	}
	wantSteps("type=pass.failed", "mint", "deploy")
	wantSteps("wallet="+wallet.String(), "mint")
	wantSteps("video=made1")
	w.want(200, nil, "DELETE", "/v1/events?wallet="+wallet.String(), "")
	w.passFails(model.Wallet{}, model.PassData{Step: "sell"})
	wantSteps("type=pass.failed", "sell", "deploy")
}

func TestWebhookGetsPassFailureWithoutAWallet(t *testing.T) {
	w := open(t, cluster{})
	received := make(chan string, 1)
	s := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // a short body fails the test
		received <- string(body)
	}))
	defer s.Close()
	w.want(201, nil, "POST", "/v1/webhooks", `{"url":"`+s.URL+`","types":["pass.failed"]}`)
	w.passFails(model.Wallet{}, model.PassData{Step: "deploy"})
	body := <-received
	if !strings.Contains(body, `"step":"deploy"`) || strings.Contains(body, "wallet") || strings.Contains(body, "token_id") {
		t.Error(body)
	}
}

func TestGRPCHasAllDataOfAPassFailure(t *testing.T) {
	w := open(t, cluster{})
	w.passFails(model.Wallet{}, model.PassData{Step: "sell", Sale: model.Address{9}})
	w.passFails(wallet, model.PassData{Step: "mint", Token: "7", Order: "1042"})
	list := apiCalls(t)["EventService.ListEvents"]
	want := overREST(w, list, "GET /v1/events?type=pass.failed", "", token)
	if got := overRPC(w, list, `{"type":"pass.failed"}`, token); got.Status != "" || !reflect.DeepEqual(got, want) {
		t.Errorf("gRPC: %+v\nREST: %+v", got, want)
	}
}
