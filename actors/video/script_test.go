package video

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/kit/scripttest"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Each command is an event, and below it are the effects. `at=` moves the clock. A save succeeds unless
// `disk` says otherwise.
func TestScripts(t *testing.T) {
	start := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	scripttest.Files(t, "testdata/*.txt", func(*testing.T) func(scripttest.Command) string {
		now := start
		s := newState(now)
		var disk error
		var b strings.Builder
		var carry func(effects []effect)
		carry = func(effects []effect) {
			for _, e := range effects {
				fmt.Fprintln(&b, e)
				var end event
				switch e := e.(type) {
				case save:
					end = saved(e)
				case wipe:
					end = saved{}
				default:
					continue
				}
				if disk != nil {
					end = saveFailed{disk}
				}
				carry(s.apply(now, end))
			}
		}
		return func(c scripttest.Command) string {
			b.Reset()
			now = start.Add(c.Duration("at", now.Sub(start)))
			switch c.Name {
			case "disk":
				disk = map[string]error{
					"well": nil, "broken": fault.New("", fault.Internal, "disk is broken"),
					"taken": fault.New("", fault.Conflict, "epoch 2"),
				}[c.Words[0]]
				return "disk is " + c.Words[0]
			case "wake":
				if s.nextTick().IsZero() {
					return "never"
				}
				return s.nextTick().Sub(start).String()
			}
			carry(s.apply(now, scriptEvent(c, s)))
			return b.String()
		}
	})
}

func scriptPlan() model.Plan {
	return model.Plan{Frames: 1200, GOP: 600, Chunks: []model.Chunk{
		{Number: 0, Count: 600}, {Number: 1, Count: 600}, {Number: 2, Audio: "audio", Segments: 2},
	}}
}

func scriptEvent(c scripttest.Command, s *State) event {
	n := int(c.Uint("n", 0))
	switch c.Name {
	case "load":
		v := model.Video{ID: "v", State: model.VideoState(c.Words[0]), Upload: c.String("upload", ""), Epoch: 0}
		if c.Has("long") { // six segments, in chunks of two, and audio
			v.Plan = &model.Plan{Frames: 1200, GOP: 200, KeyWindow: 2}
			for i := range 3 {
				v.Plan.Chunks = append(v.Plan.Chunks, model.Chunk{Number: i, Count: 400, FirstSegment: 2 * i, Segments: 2})
			}
			v.Plan.Chunks = append(v.Plan.Chunks, model.Chunk{Number: 3, Audio: "audio", Segments: 6})
		}
		if c.Has("planned") {
			p := scriptPlan()
			v.Plan = &p
		}
		for d := range int(c.Uint("done", 0)) {
			v.Done = append(v.Done, d)
		}
		if c.Has("excerpt") {
			v.Excerpt = &model.Excerpt{Video: "film"}
		}
		return loaded{v}
	case "fetch":
		return setSupply{model.Supply{Fetch: &model.Fetch{Host: "example.com"}}}
	case "supplied":
		return supplied{}
	case "unsupplied":
		return supplied{fault.New("", fault.Unavailable, "the connection failed")}
	case "refusedsupply":
		return supplied{fault.New("", fault.Invalid, "a web page")}
	case "started":
		return uploadStarted{c.Words[0]}
	case "moved":
		return uploadMoved{int64(c.Uint("offset", 0)), 100}
	case "completed":
		return uploadCompleted{c.Words[0]}
	case "ended":
		return uploadEnded{c.Words[0]}
	case "probed":
		return stepDone{ID: c.Uint("id", s.steps), Plan: scriptPlan()}
	case "av1":
		return edit{VideoEdit: model.VideoEdit{AV1: new(c.Words[0] == "on")}}
	case "held":
		return stepDone{ID: s.steps, Err: fault.New("", fault.Conflict, "not committed")}
	case "packed":
		if one := make([]model.RenditionContent, 1); c.Has("av1") {
			return stepDone{ID: s.steps, Manifest: &model.Manifest{Renditions: one, AV1: &model.AV1Ladder{Renditions: one}}}
		}
		return stepDone{ID: c.Uint("id", s.steps), Manifest: &model.Manifest{}}
	case "refused":
		return stepDone{ID: c.Uint("id", s.steps), Err: fault.New("", fault.Unsupported, "no video track")}
	case "failed":
		return stepDone{ID: c.Uint("id", s.steps), Err: fault.New("", fault.Unavailable, "no sandbox")}
	case "vanished":
		return stepDone{ID: c.Uint("id", s.steps), Err: fault.New("", fault.NotFound, "chunk 0 is gone")}
	case "grown":
		return grown{ID: s.growth.id, Manifest: &model.Manifest{Duration: time.Duration(n)*time.Second + time.Duration(c.Uint("hours", 0))*time.Hour, Renditions: []model.RenditionContent{{Segments: make([]model.Segment, n)}}}}
	case "ungrown":
		return grown{ID: s.growth.id, Err: fault.New("", fault.Unavailable, "disk is full")}
	case "made":
		return chunkDone{Number: n}
	case "refusedchunk":
		return chunkDone{Number: n, Err: fault.New("", fault.Invalid, "the file is damaged")}
	case "unmade":
		return chunkDone{Number: n, Err: fault.New("", fault.Internal, "ffmpeg: exit 1")}
	case "chunk":
		return chunkProgressed{n, int(c.Uint("done", 0)), 100}
	case "gate":
		return setGate{Gate: json.RawMessage(`{"public":true}`)}
	case "poster":
		return setPoster{Poster: &model.Blob{CID: c.Words[0]}}
	case "captions":
		return addCaptions{model.Caption{ID: c.Words[0], Source: model.FromUpload}}
	case "uncaption":
		return removeCaptions{c.Words[0]}
	case "publish":
		return setPublish{Publish: true}
	case "unpublish":
		return setPublish{}
	case "list", "unlist":
		listed := c.Name == "list"
		return edit{VideoEdit: model.VideoEdit{Listed: &listed}}
	case "rename":
		return edit{VideoEdit: model.VideoEdit{Title: &c.Words[0]}}
	case "schedule":
		at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC).Add(c.Duration("in", 0))
		return edit{VideoEdit: model.VideoEdit{PublishAt: &at}}
	case "time":
		return timeCame{}
	case "retry":
		return retry{}
	case "delete":
		return erase{}
	case "tick":
		return ticked{}
	case "sweep":
		return idleChecked{}
	}
	c.Fatalf("unknown command %q", c.Name)
	return nil
}
