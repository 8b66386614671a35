package api_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault/faulttest"
)

func TestNoErrorRepeatsAHugeInput(t *testing.T) {
	t.Parallel()
	w := openMarked(t)
	w.skipSchema()
	close(w.videos.progress) // which ends the streams of progress

	in := faulttest.Inputs{Huge: strings.Repeat("z", 5000), Parameters: w.parameters, Bodies: map[string]string{}}
	calls := apiCalls(t)
	all := []faulttest.Request{{Method: "POST", Path: "/streamgate.api.v1.VideoService/" + in.Huge, Body: "{}"}}
	for _, s := range slices.Backward(sameCalls) { // the first request of each rpc is valid
		in.Bodies[calls[s.rpc].Route()] = s.body
		path := "/streamgate.api.v1." + strings.Replace(s.rpc, ".", "/", 1)
		all = append(all, faulttest.Request{Method: "POST", Path: path, Body: `{"` + in.Huge + `":1}`})
	}

	document, err := os.ReadFile("openapi.json")
	must(t, err)
	for _, r := range append(all, faulttest.Requests(t, document, in)...) {
		if a := w.do(r.Method, r.Path, r.Body); a.StatusCode >= 400 && strings.Contains(string(a.Bytes), in.Huge[:600]) {
			t.Errorf("%s %.100s %.100s: %.200s", r.Method, r.Path, r.Body, a.Bytes)
		}
	}
}

func TestErrorAboutAHugeInputKeepsItsCause(t *testing.T) {
	w := open(t, cluster{})
	for _, huge := range []string{strings.Repeat("z", 60_000), strings.Repeat("ü ", 30_000)} {
		for _, call := range [][3]string{
			{"POST", "/v1/claims", `{"wallet":"VALUE"}`},
			{"PATCH", "/v1/site", `{"accent":"VALUE"}`},
			{"POST", crewPath + "/sales", `{"number":1,"creator":"` + ada + `","price":{"symbol":"USDC","amount":"VALUE"}}`},
		} {
			short := w.want(400, nil, call[0], call[1], call[2]).Problem(t)
			long := w.want(400, nil, call[0], call[1], strings.Replace(call[2], "VALUE", huge, 1)).Problem(t)

			before, after, _ := strings.Cut(short.Detail, "VALUE")
			if len(long.Detail) > 2000 || long.Field != short.Field || !strings.HasPrefix(long.Detail, before) || !strings.HasSuffix(long.Detail, after) {
				t.Errorf("%s: %q became %d bytes: %.200s", call[1], short.Detail, len(long.Detail), long.Detail)
			}
		}
	}
}
