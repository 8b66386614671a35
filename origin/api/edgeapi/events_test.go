package edgeapi_test

import (
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/events/event"
	"github.com/streamgate/streamgate/origin/rest/resttest"
)

func TestOnlyEdgesReportEventsAndOnlyInTheirOwnName(t *testing.T) {
	o := start(t)
	o.publish()
	const body = `{"events":[{"key":"k1","type":"access.revoked","time":"2026-01-31T12:00:00Z","video":"v1","node":"edge-2","later":1},{"key":"k2","type":"access.granted","video":"v2"}]}`
	watcher := o.client(o.certs("watcher-1", model.WatcherRole))
	if a := resttest.Send(t, watcher, "POST", o.url+"/events", body); a.StatusCode != 403 {
		t.Errorf("a watcher: %s", a.Status)
	}
	edge := o.client(o.certs("edge-1", model.EdgeRole))
	a := resttest.Send(t, edge, "POST", o.url+"/events", body)
	if a.StatusCode != 200 || string(a.Bytes) != "{\"unknown\":[\"v2\"]}\n" {
		t.Errorf("%s %s", a.Status, a.Bytes)
	}
	page, err := o.events.List(t.Context(), event.Query{})
	must(t, err)
	if len(page.Events) != 1 || page.Events[0].Node != "edge-1" || page.Events[0].Title != "t" {
		t.Errorf("%+v", page.Events)
	}
	if a := resttest.Send(t, edge, "POST", o.url+"/events", `{"events":[{"key":"k3","type":"video.deleted","video":"v1"}]}`); a.StatusCode != 400 {
		t.Errorf("an edge that deletes a video: %s", a.Status)
	}
}
