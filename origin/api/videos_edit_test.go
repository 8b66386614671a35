package api_test

import (
	"fmt"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestVideoHasWhatItsCreatorSays(t *testing.T) {
	w := open(t, cluster{})
	var v model.Video
	w.want(201, &v, "POST", "/v1/videos", `{"title":"Launching the boat","external_id":"lesson-7","metadata":{"course":"3","level":"a"}}`)
	at := "/v1/videos/" + string(v.ID)
	w.want(200, nil, "PATCH", at, `{"description":"A year\nof work","chapters":[{"start":90,"title":"Wood"},{"start":0,"title":"Plans"}],"publish_at":"2126-01-02T18:00:00+02:00"}`)
	w.want(200, nil, "PATCH", at, `{"metadata":{"level":null,"room":"2"}}`)
	v = model.Video{}
	w.want(200, &v, "GET", at, "")
	if v.Description != "A year\nof work" || v.ExternalID != "lesson-7" || fmt.Sprint(v.Metadata) != "map[course:3 room:2]" || v.Chapters[0].Title != "Plans" ||
		v.PublishAt.Hour() != 16 {
		t.Errorf("%+v", v)
	}
	v = model.Video{}
	w.want(200, &v, "PATCH", at, `{"description":null,"metadata":null,"chapters":null,"publish_at":null}`)
	if v.Description != "" || v.Metadata != nil || len(v.Chapters) != 0 || !v.PublishAt.IsZero() || v.Title == "" {
		t.Errorf("after null: %+v", v)
	}
	w.want(200, &v, "PATCH", at, `{"title":null,"listed":true}`)
	w.want(200, &v, "PATCH", at, `{"title":"Boat","listed":null}`)
	if !v.Listed || v.Title != "Boat" {
		t.Errorf("null changed the title or the listing: %+v", v)
	}
	for body, field := range map[string]string{
		`{}`: "/title", `{ }`: "/title", `{"listed":null}`: "/title", `{"title":null}`: "/title", `{"description":7}`: "/description", `{"chapters":[{"start":0,"title":"x","end":9}]}`: "/end",
		`{"publish_at":"tomorrow"}`: "/publish_at", `{"metadata":{"":"x"}}`: "/metadata", `{"colour":"red"}`: "/colour", `{"gate":{"public":true}}`: "/gate",
		`{"chapters":[{"start":0,"title":7}]}`: "/chapters/0/title",
	} {
		a := w.do("PATCH", at, body)
		if p := a.Problem(t); a.StatusCode != 400 || p.Field != field {
			t.Errorf("%s: %s %s", body, a.Status, a.Bytes)
		}
	}
}

func TestNewFileIsUploadedToARecordThatListsLeaveOut(t *testing.T) {
	w := open(t, cluster{})
	w.want(201, nil, "POST", "/v1/videos", `{"title":"A film"}`)
	var to struct {
		Video, Upload string
		Metadata      map[string]string
	}
	w.want(201, &to, "POST", "/v1/videos/made1:replace", "")
	up := w.want(201, nil, "POST", to.Upload, "", "Tus-Resumable", "1.0.0", "Upload-Length", "5", "Upload-Metadata", meta("video", to.Metadata["video"]))
	if got := up.Header.Get("StreamGate-Video"); got != to.Video || got == "made1" {
		t.Errorf("the upload belongs to %q, want %q", got, to.Video)
	}
	var list struct{ Videos []model.Video }
	w.want(200, &list, "GET", "/v1/videos", "")
	if len(list.Videos) != 1 || list.Videos[0].ID != "made1" {
		t.Errorf("%+v", list.Videos)
	}
	w.want(404, nil, "POST", "/v1/videos/none:replace", "")
}

func TestVideosAreFoundByWordsAndFilters(t *testing.T) {
	w := open(t, cluster{})
	for _, body := range []string{`{"title":"Éclair","external_id":"1"}`, `{"title":"Boat","description":"with éclairs"}`, `{"title":"Anchor"}`} {
		w.want(201, nil, "POST", "/v1/videos", body)
	}
	for query, want := range map[string]string{
		"q=eclair": "made1 made2", "q=Eclar": "made1 made2 | Éclair", "external_id=1": "made1", "order=title": "made3 made2 made1", "order=oldest": "made1 made2 made3",
		"": "made3 made2 made1", "q=eclair&order=newest": "made2 made1", "series=none": "", "q=nothing": "", "order=updated&state=created": "made3 made2 made1",
	} {
		for _, size := range []int{1, 50} { // in pages of one, and in one page
			got, meant, token := "", "", ""
			for {
				var page struct {
					Videos []model.Video
					Next   string `json:"next_page_token"`
					Meant  string `json:"did_you_mean"`
				}
				w.want(200, &page, "GET", fmt.Sprintf("/v1/videos?page_size=%d&page_token=%s&%s", size, token, query), "")
				for _, v := range page.Videos {
					got += " " + string(v.ID)
				}
				if page.Meant != "" {
					meant = " | " + page.Meant
				}
				if token = page.Next; token == "" {
					break
				}
			}
			if got += meant; got != "" {
				got = got[1:]
			}
			if got != want {
				t.Errorf("%s in pages of %d: %q, want %q", query, size, got, want)
			}
		}
	}
	w.want(400, nil, "GET", "/v1/videos?order=random", "")
}
