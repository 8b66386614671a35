package server

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/edge/playback"
)

func TestOpenAPIDescribesEveryRoute(t *testing.T) {
	s, r := withSegment(t, nil)
	r.URL.Path = "/openapi.json"
	w := ask(s, r)
	var doc struct {
		Paths map[string]map[string]struct {
			OperationID string         `json:"operationId"`
			Responses   map[string]any `json:"responses"`
		} `json:"paths"`
	}
	if err := json.Unmarshal(w.Body.Bytes(), &doc); err != nil || w.Code != http.StatusOK {
		t.Fatalf("%d: %v", w.Code, err)
	}
	described, ids := map[string]bool{}, map[string]bool{}
	for path, methods := range doc.Paths {
		for method, op := range methods {
			described[strings.ToUpper(method)+" "+path] = true
			if op.OperationID == "" || ids[op.OperationID] || op.Responses["default"] == nil {
				t.Errorf("%s %s: operationId %q is empty or not unique, or there is no default response", method, path, op.OperationID)
			}
			ids[op.OperationID] = true
		}
	}
	served := map[string]bool{}
	for _, r := range s.api() {
		served[strings.TrimSuffix(r.pattern, "{$}")] = true
	}
	for route, file := range map[string]string{
		"GET /play/{ticket}/master.m3u8":                   "master.m3u8",
		"GET /play/{ticket}/av1.m3u8":                      "av1.m3u8",
		"GET /play/{ticket}/{rendition}/index.m3u8":        "720p/index.m3u8",
		"GET /play/{ticket}/{rendition}/init.mp4":          "720p/init.mp4",
		"GET /play/{ticket}/{rendition}/{number}.m4s":      "720p/0.m4s",
		"GET /play/{ticket}/{captions}/{window}.vtt":       "captions-0/0.vtt",
		"GET /play/{ticket}/{captions}/all.vtt":            "captions-0/all.vtt",
		"GET /play/{ticket}/sprites/{window}.jpg":          "sprites/0.jpg",
		"GET /play/{ticket}/key/{window}":                  "key/0",
		"GET /play/{ticket}/{rendition}/live.m3u8":         "source/live.m3u8",
		"GET /play/{ticket}/{rendition}/parts.m3u8":        "source/parts.m3u8",
		"GET /play/{ticket}/{rendition}/part-{number}.m4s": "source/part-0.m4s",
		"GET /play/{ticket}/poster.jpg":                    "poster.jpg",
		"GET /play/{ticket}/steering":                      "steering",
		"POST /play/{ticket}/cmcd":                         "cmcd",
	} {
		method, pattern, _ := strings.Cut(route, " ")
		r := httptest.NewRequest(method, playback.Prefix+"the-ticket/"+file, nil)
		s.playback.ServeHTTP(httptest.NewRecorder(), r)
		served[route] = r.Pattern == pattern
	}
	for r, ok := range served {
		if ok && !described[r] {
			t.Errorf("%s is not in openapi.json", r)
		}
	}
	for r := range described {
		if !served[r] {
			t.Errorf("%s is in openapi.json, but not served", r)
		}
	}
}

func TestOpenAPIReferencesResolve(t *testing.T) {
	var doc any
	if err := json.Unmarshal(openapiJSON, &doc); err != nil {
		t.Fatal(err)
	}
	var walk func(v any)
	walk = func(v any) {
		switch v := v.(type) {
		case []any:
			for _, e := range v {
				walk(e)
			}
		case map[string]any:
			if ref, is := v["$ref"].(string); is {
				at := doc
				for step := range strings.SplitSeq(strings.TrimPrefix(ref, "#/"), "/") {
					in, _ := at.(map[string]any)
					at = in[step]
				}
				if at == nil {
					t.Errorf("%s does not resolve", ref)
				}
			}
			for _, e := range v {
				walk(e)
			}
		}
	}
	walk(doc)
}
