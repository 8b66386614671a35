package api_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/events/webhook"
)

func TestWebhookGetsWhatHappens(t *testing.T) {
	w := open(t, cluster{})
	received := make(chan model.Event, 10)
	s := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var e model.Event
		if err := json.NewDecoder(r.Body).Decode(&e); err != nil {
			t.Error(err)
		}
		received <- e
	}))
	defer s.Close()
	var made struct {
		webhook.Webhook
		Secret string `json:"secret"`
	}
	w.want(201, &made, "POST", "/v1/webhooks", `{"url":"`+s.URL+`","types":["video.created"]}`)
	if len(made.Secret) < 40 || !made.Enabled {
		t.Errorf("%+v", made)
	}
	path := "/v1/webhooks/" + made.ID
	w.want(201, nil, "POST", "/v1/videos", `{"title":"one"}`)
	e := <-received
	if e.Type != model.VideoCreated || e.Title != "one" {
		t.Errorf("%+v", e)
	}
	var d webhook.Delivery
	w.want(200, &d, "POST", path+":test", "")
	if d.State != webhook.Delivered || (<-received).Type != "webhook.test" {
		t.Errorf("%+v", d)
	}
	var log struct{ Deliveries []webhook.Delivery }
	for len(log.Deliveries) == 0 || log.Deliveries[0].State != webhook.Delivered { // written after the answer
		w.want(200, &log, "GET", path+"/deliveries", "")
	}
	w.want(200, &d, "POST", path+"/deliveries/"+e.ID+":resend", "")
	if again := <-received; again.ID != e.ID || d.Attempts != 2 {
		t.Errorf("%+v %+v", again, d)
	}
	w.want(200, &made, "PATCH", path, `{"enabled":false,"description":"d"}`)
	var list struct{ Webhooks []webhook.Webhook }
	w.want(200, &list, "GET", "/v1/webhooks", "")
	if len(list.Webhooks) != 1 || list.Webhooks[0].Enabled || list.Webhooks[0].Description != "d" {
		t.Errorf("%+v", list)
	}
	for body, field := range map[string]string{`{}`: "/url", `{"url":"https://10.0.0.1/"}`: "/url", `{"url":"` + s.URL + `","types":["x"]}`: "/types"} {
		if p := w.do("POST", "/v1/webhooks", body).Problem(t); p.Status != 400 || p.Field != field {
			t.Errorf("%s: %+v", body, p)
		}
	}
	w.want(204, nil, "DELETE", path, "")
	w.want(404, nil, "GET", path, "")
	w.want(404, nil, "GET", path+"/deliveries", "")
}
