package api_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/events/activity"
	"github.com/streamgate/streamgate/origin/events/statistics"
)

func TestActivityAndStatisticsOfAVideo(t *testing.T) {
	w := open(t, cluster{})
	w.want(201, nil, "POST", "/v1/videos", `{"title":"one"}`)
	who := model.Wallet{7}
	unknown, err := w.events.Report(t.Context(), "edge-1", []model.Event{{Key: "a", Type: model.AccessGranted, Time: time.Now(), Video: "made1", Session: "s", Wallet: who}})
	if err != nil || len(unknown) > 0 {
		t.Fatal(unknown, err)
	}
	must(t, w.activity.CatchUp(t.Context()))
	var now activity.Answer
	w.want(200, &now, "GET", "/v1/activity?hours=1", "")
	if now.Watching != 1 || len(now.Curve) != 12 || len(now.Videos) != 1 || now.Videos[0].Title != "one" {
		t.Errorf("%+v", now)
	}
	var sums statistics.Statistics
	w.want(200, &sums, "GET", "/v1/videos/made1/statistics?days=7", "")
	if sums.Viewers != 1 || sums.Days != 7 {
		t.Errorf("%+v", sums)
	}
	w.want(204, nil, "DELETE", "/v1/videos/made1/statistics", "")
	var deleted struct{ Deleted int }
	w.want(200, &deleted, "DELETE", "/v1/events?wallet="+who.String(), "")
	if deleted.Deleted != 1 {
		t.Errorf("%+v", deleted)
	}
	w.want(400, nil, "DELETE", "/v1/events", "")
	w.want(400, nil, "GET", "/v1/activity?hours=25", "")
	w.want(404, nil, "GET", "/v1/videos/none/statistics", "")
}
