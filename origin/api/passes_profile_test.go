package api_test

import (
	"bytes"
	"image/color"
	"image/png"
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/api/shop"
)

// cloned is a collection with a profile, which every origin of these tests has. Its salt is zero.
const (
	cloned     = "0x0708090000000000000000000000000000000000"
	clonedPath = "/v1/passes/" + cloned
	clonedPage = "/pass/0000000000000000"
)

func TestProfileIsCheckedAndStored(t *testing.T) {
	w := open(t, cluster{})
	for body, field := range map[string]string{
		`{"description":"` + strings.Repeat("é", 301) + `"}`: "/description",
		`{"description":"a\u0000b"}`:                         "/description",
		`{"royalty_bps":500}`:                                "/owner",
		`{"royalty_bps":500,"owner":"` + crew + `"}`:         "/owner",
		`{"royalty_bps":2501,"owner":"` + ada + `"}`:         "/royalty_bps",
		`{"royalty_bps":-1,"owner":"` + ada + `"}`:           "/royalty_bps",
	} {
		if p := w.want(400, nil, "POST", clonedPath+":setProfile", body).Problem(t); p.Field != field {
			t.Errorf("%.50s: %+v", body, p)
		}
	}
	w.want(409, nil, "POST", crewPath+":setProfile", `{}`) // of release 0.4
	w.want(202, nil, "POST", clonedPath+":setProfile", `{"description":" Two\r\nlines ","royalty_bps":500,"owner":"`+ada+`"}`)
	want := `"profile":{"description":"Two\nlines","owner":"` + strings.ToLower(ada) + `","royalty_bps":500,"state":"waiting"}`
	if a := w.want(200, nil, "GET", clonedPath, ""); !strings.Contains(string(a.Bytes), want) {
		t.Errorf("%s", a.Bytes)
	}
}

func TestAnybodyGetsThePictureOfANewPass(t *testing.T) {
	w := open(t, cluster{})
	plain := w.want(200, nil, "GET", clonedPage+"/picture", "", "Authorization", "")
	if _, err := png.Decode(bytes.NewReader(plain.Bytes)); err != nil || plain.Header.Get("Access-Control-Allow-Origin") != "*" {
		t.Errorf("%v, %v", plain.Header, err)
	}
	w.want(204, nil, "PUT", clonedPath+"/picture", string(painted(color.White)), "Content-Type", "image/jpeg")
	own, stored := w.want(200, nil, "GET", clonedPage+"/picture?v=1", "", "Authorization", ""), w.want(200, nil, "GET", clonedPath+"/picture", "")
	if !bytes.Equal(own.Bytes, stored.Bytes) || own.Header.Get("Content-Type") != "image/jpeg" {
		t.Errorf("%v, %q", own.Header, own.Bytes)
	}
	if a := w.want(200, nil, "GET", clonedPath, ""); !strings.Contains(string(a.Bytes), `"profile":{"state":"waiting"}`) {
		t.Errorf("wallets are not told: %s", a.Bytes)
	}
	w.want(404, nil, "GET", "/pass/"+crew+"/picture", "", "Authorization", "")
}

func TestLinkOfAPassNamesNoUnlistedVideo(t *testing.T) {
	newestFirst := []shop.PassVideo{{WatchURL: "https://edge/watch/new", Listed: true}, {WatchURL: "https://edge/watch/first", Listed: true},
		{Listed: true}, {WatchURL: "https://edge/watch/unlisted"}}
	for want, videos := range map[string][]shop.PassVideo{"https://edge/watch/first": newestFirst, "": newestFirst[2:]} {
		w := open(t, cluster{passVideos: videos})
		w.client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
		if a := w.do("GET", clonedPage, ""); a.Header.Get("Location") != want {
			t.Errorf("%s to %q, want %q", a.Status, a.Header.Get("Location"), want)
		}
	}
}
