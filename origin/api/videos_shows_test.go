package api_test

import (
	"context"
	"io"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/ingest/live"
)

func (v *videos) SetShow(ctx context.Context, id model.VideoID, to model.ShowState, why string, _ *model.Manifest) error {
	_, err := v.change(ctx, id, func(m *model.Video) { m.Show = &model.Show{State: to, Reason: why} })
	return err
}

func (v *videos) ShowSchedule(id model.VideoID) (model.Video, bool) { return v.cat.ShowSchedule(id) }

func (v *videos) EditShow(ctx context.Context, id model.VideoID, e model.ShowEdit) error {
	_, err := v.change(ctx, id, func(m *model.Video) {
		m.Show = &model.Show{State: m.Show.State, PauseLimitSeconds: int(e.PauseLimit.Seconds())}
	})
	return err
}

func (v *videos) Transcode(context.Context, model.Video, int64, io.Reader) error { return nil }

func (v *videos) PrepareTranscode(context.Context, model.Video, int64) error { return nil }

// shows returns real shows that never get an encoder.
func (w *origin) shows(t *testing.T, db *kv.DB) *live.Shows {
	s, err := live.Open(live.Config{Log: zap.NewNop()}, live.Parts{DB: db, Videos: w.videos})
	must(t, err)
	return s
}

func TestStreamKeyIsShownOnceAndCanBeRevoked(t *testing.T) {
	w := open(t, cluster{})
	var made, read, revoked model.ShowStatus
	w.want(201, &made, "POST", "/v1/shows", `{"title":"Launch","gate":{"public":true}}`)
	path := "/v1/shows/" + string(made.ID)
	w.want(200, &read, "GET", path, "")
	if made.StreamKey == "" || made.RTMPS != "rtmps://origin.example:1936/live/"+made.StreamKey || read.StreamKey+read.RTMPS != "" {
		t.Errorf("created %+v, read %+v", made, read)
	}
	w.want(204, nil, "DELETE", "/v1/grants/stream_key/"+string(made.ID), "")
	if w.want(200, &revoked, "GET", path, ""); !strings.Contains(strings.Join(revoked.Warnings, ""), "no stream key") {
		t.Errorf("after the revocation: %+v", revoked)
	}
	w.want(200, nil, "POST", path+":end", "")
	w.want(200, nil, "POST", path+":end", "")
	w.want(409, nil, "POST", path+":resetKey", "")
}

func TestPauseLimitsAreChecked(t *testing.T) {
	w := open(t, cluster{})
	for _, limit := range []string{`"0s"`, `"-5m"`, `"25h"`, `"soon"`, `30`} {
		if a := w.do("POST", "/v1/shows", `{"title":"Launch","pause_limit":`+limit+`}`); a.StatusCode/100 != 4 ||
			!strings.Contains(string(a.Bytes), "/pause_limit") {
			t.Errorf("%s: %d %s", limit, a.StatusCode, a.Bytes)
		}
	}
	var show model.ShowStatus
	if w.want(201, &show, "POST", "/v1/shows", `{"title":"Launch","pause_limit":"1d"}`); show.PauseLimitSeconds != 86400 {
		t.Errorf("%+v", show)
	}
}

var asAdmin = []string{"Authorization", "Bearer " + token}

// endedShow returns the id of a show that somebody has created and ended.
func (w *origin) endedShow(who []string) string {
	id := w.by(who, 201, "POST", "/v1/shows", `{"title":"Launch"}`).ID
	w.by(who, 200, "POST", "/v1/shows/"+id+":end", "")
	return id
}

func reuse(id string) string { return `{"title":"Next","reuse_key":"` + id + `"}` }

func TestAKeyEndsWithItsMakersAccessAlsoBetweenShows(t *testing.T) {
	w := open(t, cluster{})
	maker, headers := w.key(`{"name":"encoder","scopes":["videos:read","videos:write"]}`)
	dormant, passedOn := w.endedShow(headers), w.endedShow(headers)
	var next model.ShowStatus
	w.want(201, &next, "POST", "/v1/shows", reuse(passedOn))
	w.want(204, nil, "DELETE", "/v1/keys/"+maker, "")

	if a := w.want(409, nil, "POST", "/v1/shows", reuse(dormant)); !strings.Contains(string(a.Bytes), "has left the team") {
		t.Errorf("%s", a.Bytes)
	}
	w.want(200, &next, "GET", "/v1/shows/"+string(next.ID), "")
	if !strings.Contains(strings.Join(next.Warnings, ""), "no stream key") {
		t.Errorf("the show that took the key over: %+v", next)
	}
}

func TestAKeyCanBeRevokedBetweenShows(t *testing.T) {
	w := open(t, cluster{})
	id := w.endedShow(asAdmin)
	w.want(204, nil, "DELETE", "/v1/grants/stream_key/"+id, "")
	w.want(409, nil, "POST", "/v1/shows", reuse(id))
	w.want(404, nil, "DELETE", "/v1/grants/stream_key/"+id, "")
}

func TestOnlyAShowHasAKeyToReuse(t *testing.T) {
	w := open(t, cluster{})
	film := w.by(asAdmin, 201, "POST", "/v1/videos", `{"title":"Film"}`).ID
	for _, id := range []string{film, "unknown"} {
		if p := w.do("POST", "/v1/shows", reuse(id)).Problem(t); !strings.Contains(p.Detail, "no show") {
			t.Errorf("%s: %+v", id, p)
		}
	}
}

func TestOneOfManyRequestsGetsAKey(t *testing.T) {
	w := open(t, cluster{})
	id := w.endedShow(asAdmin)
	var requests sync.WaitGroup
	var created atomic.Int32
	for range 8 {
		requests.Go(func() {
			if a := w.do("POST", "/v1/shows", reuse(id)); a.StatusCode == 201 {
				created.Add(1)
			} else if a.StatusCode != 409 {
				t.Errorf("%d %s", a.StatusCode, a.Bytes)
			}
		})
	}
	requests.Wait()
	var list struct{ Shows []model.ShowStatus }
	if w.want(200, &list, "GET", "/v1/shows", ""); created.Load() != 1 || len(list.Shows) != 2 {
		t.Errorf("%d requests succeeded, and the shows are %+v", created.Load(), list.Shows)
	}
}
