package api_test

import (
	"context"
	"io"
	"strings"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/ingest/live"
)

func (v *videos) SetShow(ctx context.Context, id model.VideoID, to model.ShowState, why string, _ *model.Manifest) error {
	_, err := v.change(ctx, id, func(m *model.Video) { m.Show = &model.Show{State: to, Reason: why} })
	return err
}

func (v *videos) Transcode(context.Context, model.Video, int64, io.Reader) error { return nil }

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

func TestShowsWaitForTheCommitOfARollout(t *testing.T) {
	w := open(t, cluster{})
	compat.Hold(compat.Shows - 1)
	defer compat.Hold(0)
	w.want(409, nil, "POST", "/v1/shows", `{"title":"Launch"}`)
	w.want(201, nil, "POST", "/v1/videos", `{"title":"Film"}`)
}
