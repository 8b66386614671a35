package api_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestSitesAreSetForAVideoAndForAll(t *testing.T) {
	w := open(t, cluster{})
	var v model.Video
	w.want(201, &v, "POST", "/v1/videos", `{"title":"A film"}`)
	path := "/v1/videos/" + string(v.ID) + "/sites"
	var got struct {
		Sites     []model.Site
		AllVideos []model.Site `json:"all_videos"`
	}
	if empty := w.want(200, &got, "GET", path, ""); !strings.Contains(string(empty.Bytes), `"sites":[]`) {
		t.Errorf("without sites: %s", empty.Bytes)
	}
	w.want(200, nil, "PUT", "/v1/sites", `{"sites":["https://school.example"]}`)
	w.want(200, &got, "PUT", path, `{"sites":["https://Blog.example/a-post","https://blog.example"]}`)
	if len(got.Sites) != 1 || got.Sites[0] != "https://blog.example" || len(got.AllVideos) != 1 || got.AllVideos[0] != "https://school.example" {
		t.Errorf("%+v", got)
	}
	w.want(400, nil, "PUT", path, `{"sites":["https://blog.example","blog"]}`)
	w.want(404, nil, "PUT", "/v1/videos/none/sites", `{"sites":[]}`)
	w.want(200, &v, "GET", "/v1/videos/"+string(v.ID), "")
	if len(v.Sites) != 1 {
		t.Errorf("the video has the sites %v", v.Sites)
	}
}
