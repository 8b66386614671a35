package api_test

import (
	"fmt"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestSeriesAndBatchesChangeManyVideos(t *testing.T) {
	w := open(t, cluster{})
	for range 3 {
		w.want(201, nil, "POST", "/v1/videos", `{"title":"Lesson"}`)
	}
	var s model.Series
	w.want(201, &s, "POST", "/v1/series", `{"title":"Course"}`)
	var out struct {
		Results []struct {
			Video   string
			Problem *struct{ Status int }
		}
	}
	w.want(200, &out, "POST", "/v1/videos:batch", `{"videos":["made1","made2","none"],"patch":{"series":"`+string(s.ID)+`","metadata":{"a":"b"}},"publish":true}`)
	if len(out.Results) != 3 || out.Results[0].Problem != nil || out.Results[2].Problem == nil || out.Results[2].Problem.Status != 404 {
		t.Errorf("%+v", out)
	}
	w.want(200, &s, "PATCH", "/v1/series/"+string(s.ID), `{"videos":["made2"],"description":"Six lessons"}`)
	if fmt.Sprint(s.Videos) != "[made2 made1]" || s.Visibility != model.SeriesByLink || s.Title != "Course" {
		t.Errorf("%+v", s)
	}
	for body, field := range map[string]string{`{"videos":["made1","made3"]}`: "/videos/1", `{"visibility":"secret"}`: "/visibility"} {
		if a := w.do("PATCH", "/v1/series/"+string(s.ID), body); a.StatusCode != 400 || a.Problem(t).Field != field {
			t.Errorf("%s: %s %s", body, a.Status, a.Bytes)
		}
	}
	w.lines("made1", "video.update done", "video.create done")
	w.want(200, &s, "PATCH", "/v1/series/"+string(s.ID), `{"gate":{"public":true}}`)
	for id, want := range map[string]int{"made1": 200, "made2": 200, "made3": 404} {
		w.want(want, nil, "GET", "/v1/videos/"+id+"/gate", "")
	}
	var list struct{ Series []model.Series }
	w.want(200, &list, "GET", "/v1/series", "")
	if len(list.Series) != 1 || string(list.Series[0].Gate) != `{"public":true}` {
		t.Errorf("%+v", list)
	}
	for body, field := range map[string]string{`{"videos":[]}`: "/videos", `{"videos":["made1"]}`: "/patch", `{"videos":["made1"],"patch":{"publish_at":"x"}}`: "/patch/publish_at",
		`{"videos":["made1"],"patch":{"gate":{"public":true}}}`: "/patch/gate", `{"videos":["made1"],"gate":{}}`: "/gate/any/0"} {
		if a := w.do("POST", "/v1/videos:batch", body); a.StatusCode != 400 || a.Problem(t).Field != field {
			t.Errorf("%s: %s %s", body, a.Status, a.Bytes)
		}
	}
	w.want(204, nil, "DELETE", "/v1/series/"+string(s.ID), "")
	w.want(404, nil, "PATCH", "/v1/series/"+string(s.ID), `{"title":"x"}`)
}

func TestVideosLeadToTheirSeriesByDefaultOnlyWhileItsGateProtectsThem(t *testing.T) {
	gated := `{"gate":` + courseGate + `}`
	w := open(t, cluster{})
	var s model.Series
	w.want(201, &s, "POST", "/v1/series", `{"title":"Clients"}`)

	for _, step := range [][2]string{
		{`{"title":"My clients"}`, "link"},
		{gated, "episodes"},
		{`{"gate":{"public":true}}`, "link"},
		{gated, "episodes"},
		{`{"gate":null}`, "link"},
		{`{"visibility":"link"}`, "link"},
		{gated, "link"},
		{`{"visibility":"episodes","gate":null}`, "episodes"},
	} {
		if w.want(200, &s, "PATCH", "/v1/series/"+string(s.ID), step[0]); string(s.Visibility) != step[1] {
			t.Errorf("after %s: %s, want %s", step[0], s.Visibility, step[1])
		}
	}
}
