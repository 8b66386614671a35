package api_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/caption"
)

func TestCaptionsAreUploadedReadAndReplaced(t *testing.T) {
	w := open(t, cluster{})
	w.want(201, nil, "POST", "/v1/videos", `{"title":"A film"}`)
	const at = "/v1/videos/made1/captions"
	var c model.Caption
	a := w.want(201, &c, "POST", at+"?language=de&label=Untertitel", "1\r\n00:00:01,000 --> 00:00:02,000\r\n\xdcber uns\r\n", "Content-Type", "application/x-subrip")
	if c.Language != "de" || c.Label != "Untertitel" || c.Source != model.FromUpload || a.Header.Get("Location") != at+"/"+c.ID {
		t.Errorf("%+v at %s", c, a.Header.Get("Location"))
	}
	text := w.want(200, nil, "GET", at+"/"+c.ID, "")
	if want := "WEBVTT\n\n00:00:01.000 --> 00:00:02.000\nÜber uns\n"; string(text.Bytes) != want || !strings.HasPrefix(text.Header.Get("Content-Type"), "text/vtt") {
		t.Errorf("%s %q", text.Header.Get("Content-Type"), text.Bytes)
	}
	w.want(200, &c, "PUT", at+"/"+c.ID+"?label=Deutsch", "") // keeps the text
	if again := w.want(200, nil, "GET", at+"/"+c.ID, ""); string(again.Bytes) != string(text.Bytes) || c.Label != "Deutsch" || c.Language != "de" {
		t.Errorf("%+v %q", c, again.Bytes)
	}
	w.want(200, nil, "PUT", at+"/"+c.ID, "WEBVTT\n\n00:01.000 --> 00:02.000\nnew\n")
	var list struct{ Captions []model.Caption }
	w.want(200, &list, "GET", at, "")
	if len(list.Captions) != 1 || list.Captions[0].Revision == c.Revision {
		t.Errorf("%+v", list)
	}
	for request, want := range map[string]int{
		"POST " + at + " ": 422, "POST " + at + " Dear Ann,": 422, "POST " + at + "?language=German%20language WEBVTT": 400, "POST " + at + "?lang=de WEBVTT": 400,
		"POST " + at + " " + strings.Repeat("x", caption.MaxFileBytes+1): 413, "GET " + at + "/none ": 404, "PUT " + at + "/none ": 404, "POST /v1/videos/none/captions WEBVTT": 404,
	} {
		method, rest, _ := strings.Cut(request, " ")
		path, body, _ := strings.Cut(rest, " ")
		if a := w.do(method, path, body); a.StatusCode != want {
			t.Errorf("%.60s: %s %s", request, a.Status, a.Bytes)
		}
	}
	w.want(204, nil, "DELETE", at+"/"+c.ID, "")
	w.want(404, nil, "GET", at+"/"+c.ID, "")
}
