package server_test

import (
	"context"
	"encoding/json"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const homeHTML = `<html lang="en"><title>StreamGate</title><body data-state="loading"><a class="name" href="/">StreamGate</a><h1 id="heading">…</h1><div id="lists"></div>`

// directory has a series for each visibility, named after it. Each has the announced videos SERIES1 (listed), SERIES2
// (unlisted) and SERIES3 (listed).
type directory struct{ h *harness }

func premiere() *model.Upcoming {
	return &model.Upcoming{At: time.Date(2099, 12, 28, 18, 0, 0, 0, time.UTC)}
}

func (d directory) Series(_ context.Context, id model.SeriesID) (*model.PublicSeries, error) {
	if id == "long" {
		s := &model.PublicSeries{ID: id}
		for n := range model.MaxEpisodes {
			s.Episodes = append(s.Episodes, model.Episode{ID: model.VideoID(strconv.Itoa(n)), Gate: -1})
		}
		return s, nil
	}
	if id == "course" {
		return &model.PublicSeries{ID: id, Title: hostile, Description: hostile + "\n\nTools",
			Visibility: model.SeriesPublic,
			Cover:      model.Cover{Video: "link1"}, Gates: []json.RawMessage{[]byte(model.PublicGate)},
			Episodes: []model.Episode{
				{ID: "course1", Upcoming: premiere()},
				{ID: "course2", Gate: -1, HasPoster: true, Blurred: true, Summary: "Ribs", HasCaptions: true},
				{ID: "course3"},
			}}, nil
	}
	if id != "link" && !model.SeriesVisibility(id).Named() {
		return nil, fault.New("test", fault.NotFound, "no series")
	}
	s := &model.PublicSeries{ID: id, Title: `<b>"Boats"`, Visibility: model.SeriesVisibility(id), Sites: []model.Site{blog},
		Cover: model.Cover{Video: model.VideoID(id) + "1"}, Gates: []json.RawMessage{[]byte(`{"allow":["` + viewer.String() + `"]}`)}}
	for _, n := range []string{"1", "2", "3"} {
		s.Episodes = append(s.Episodes, model.Episode{ID: model.VideoID(string(id) + n), Title: "<i>" + n, Listed: n != "2", HasPoster: true, Upcoming: premiere()})
	}
	return s, nil
}

func (d directory) Announcement(ctx context.Context, id model.VideoID) (*model.PublicVideo, error) {
	s, err := d.Series(ctx, model.SeriesID(id[:len(id)-1]))
	if err != nil {
		return nil, err
	}
	return &model.PublicVideo{ID: id, Title: "Launch", Series: s.ID, Poster: new(d.h.blob([]byte("a poster"))), Sites: []model.Site{"https://blog.example"}, Upcoming: premiere()}, nil
}

func TestSeriesAndAnnouncedVideos(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	want := func(t *testing.T, path string, status int, parts []string, header ...string) string {
		t.Helper()
		got := h.do(c, "GET", path, "", header...)
		rest := got.body
		for _, part := range parts {
			var found bool
			if _, rest, found = strings.Cut(rest, part); !found {
				t.Errorf("%s lacks %s at its place: %s", path, part, got.body)
				break
			}
		}
		if got.status != status {
			t.Errorf("%s: %d, want %d", path, got.status, status)
		}
		return got.body
	}

	t.Run("the page has the episodes in order, as text", func(t *testing.T) {
		want(t, "/series/link", 200, []string{`og:title" content="&lt;b&gt;&#34;Boats&#34;"`, "/v1/series/link/cover.jpg", "&lt;i&gt;1", "&lt;i&gt;2", "&lt;i&gt;3"})
		body := want(t, "/v1/series/link", 200, []string{`"link1"`, `"upcoming":true,"publish_at":"2099-12-28T18:00:00Z"`, `"link2"`, `"link3"`})
		if strings.Contains(strings.ToLower(body), viewer.String()[2:]) {
			t.Errorf("a listed wallet is public: %s", body)
		}
	})

	t.Run("a course has a cover, summaries and free episodes", func(t *testing.T) {
		want(t, "/v1/series/course", 200, []string{`"cover":"/v1/series/course/cover.jpg"`, `"free":true`,
			`"blurred":true,"summary":"Ribs","captions":true}`})
		want(t, "/v1/videos/course2/series", 200, []string{`"first_free":{"id":"course3","position":3}`})
		want(t, "/v1/series/long/cover.jpg", 404, nil)

		got := h.do(c, "GET", "/v1/series/course/cover.jpg", "")
		if got.body != "a poster" || got.header.Get("Cross-Origin-Resource-Policy") != "cross-origin" {
			t.Errorf("cover: %q with %v", got.body, got.header)
		}
	})

	t.Run("an announced video has a calendar file", func(t *testing.T) {
		want(t, "/v1/videos/link1/calendar.ics", 200, []string{"DTSTART:20991228T180000Z\r\n", "SUMMARY:Launch\r\n", "/watch/link1"})
	})

	t.Run("the watch page lists the episodes that its viewer may know", func(t *testing.T) {
		want(t, "/v1/videos/episodes2/series", 200, []string{`"nearby":[{"id":"episodes1"`, `"episodes2"`, `"episodes3"`, `"nearby_from":1`})
		if body := want(t, "/v1/videos/episodes1/series", 200, nil); strings.Contains(body, "episodes2") {
			t.Errorf("a listed episode leads to an unlisted one: %s", body)
		}
	})

	t.Run("offers are only for pages that exist", func(t *testing.T) {
		want(t, "/v1/offers?series=link", 200, []string{`{"offers":[]}`})
		want(t, "/v1/offers?series=invented", 404, nil)
	})

	t.Run("an embedded player may read its video's offers", func(t *testing.T) {
		for origin, want := range map[string]string{string(blog): string(blog), "https://other.example": ""} {
			got := h.do(c, "GET", "/v1/offers?video=link1", "", "Origin", origin)
			if allowed := got.header.Get("Access-Control-Allow-Origin"); allowed != want {
				t.Errorf("%s is allowed as %q", origin, allowed)
			}
		}
	})

	t.Run("1,000 episodes come in pages, or all at once", func(t *testing.T) {
		for size, pages := range map[string]int{"": 1, "100": 10, "300": 4, "5000": 1} {
			seen, token := 0, ""
			for range pages {
				var page struct {
					Videos []struct{ ID string }
					Next   string `json:"next_page_token"`
				}
				body := want(t, "/v1/series/long?page_size="+size+"&page_token="+token, 200, []string{`"count":1000`})
				if err := json.Unmarshal([]byte(body), &page); err != nil {
					t.Fatal(err)
				}
				for _, v := range page.Videos {
					if v.ID != strconv.Itoa(seen) {
						t.Fatalf("page_size=%s: episode %s at %d", size, v.ID, seen)
					}
					seen++
				}
				token = page.Next
			}
			if seen != 1000 || token != "" {
				t.Errorf("page_size=%s: %d episodes on %d pages, then the token %q", size, seen, pages, token)
			}
		}
		want(t, "/v1/series/long?page_token=gone", 400, []string{"start from the beginning"})
		want(t, "/v1/series/long?page_size=0", 400, []string{"want 1 to 1000"})
	})

	t.Run("a video reveals only what the visibility allows", func(t *testing.T) {
		for path, start := range map[string]string{
			"link1/series?series=link": `{"id":"link",`, "episodes2/series": `{"id":"episodes",`, "public1/series": `{"id":"public",`,
			"episodes1/series?series=episodes": `"position":1,"count":3,"next":{"id":"episodes2"`,
		} {
			want(t, "/v1/videos/"+path, 200, []string{start})
		}
		want(t, "/v1/videos/link2/series", 204, nil)
		want(t, "/v1/videos/link1/series?series=public", 204, nil)
		want(t, "/v1/videos/v1/series", 204, nil)
		for _, path := range []string{"/v1/videos/episodes1/series", "/v1/videos/episodes1", "/watch/episodes1"} {
			if body := want(t, path, 200, nil); strings.Contains(body, `"episodes"`) || strings.Contains(body, "episodes2") {
				t.Errorf("%s leads to an unlisted video: %s", path, body)
			}
		}
		want(t, "/v1/videos/episodes1/series", 200, []string{`"position":1,"count":2,"next":{"id":"episodes3"`})
	})

	t.Run("an announced video has a page and no session", func(t *testing.T) {
		want(t, "/v1/videos/link1", 200, []string{`"title":"Launch"`, `"renditions":[]`, `"upcoming":true,"publish_at":"2099-12-28T18:00:00Z"`, `"now":"`})
		want(t, "/v1/videos/link1/poster.jpg", 200, []string{"a poster"})
		want(t, "/watch/link1", 200, []string{"<title>Launch", "Starts on 28 December 2099, 18:00 UTC."})
		want(t, "/embed/link1", 200, nil)
		token, _, err := h.tokens.Issue(model.Viewer{Wallet: viewer}, time.Now())
		if err != nil {
			t.Fatal(err)
		}
		for _, header := range [][]string{nil, {"Authorization", "Bearer " + token}} {
			if got := h.do(c, "POST", "/v1/videos/link1/sessions", "", header...); got.status != 404 {
				t.Errorf("session: %d %s", got.status, got.body)
			}
		}
	})

	t.Run("browsers get a page for an unknown path", func(t *testing.T) {
		browser := []string{"Accept", "text/html,application/xhtml+xml,*/*;q=0.8"}
		for _, path := range []string{"/nothing/here", "/series/none", "/embed/none"} {
			want(t, path, 404, []string{`href="/"`, "This page does not exist"}, browser...)
			want(t, path, 404, []string{`"status":404`}, "Accept", "*/*")
		}
		want(t, "/v1/nothing", 404, []string{`"status":404`}, browser...)
	})
}
