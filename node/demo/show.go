package demo

import (
	"context"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// show is the demo's live show.
type show struct {
	Video model.VideoID `json:"video"`
	RTMP  string        `json:"rtmp"` // with the stream key
}

// openShow makes sure that a show waits for an encoder. That of an earlier start stays until it has ended.
func (d *demo) openShow(ctx context.Context) error {
	c, err := d.client(d.layout.origin().url())
	if err != nil {
		return err
	}
	defer c.CloseIdle()
	var s model.ShowStatus
	if d.state.Show != nil { // its key or its port may have changed
		err = c.Call(ctx, "POST", "/v1/shows/"+string(d.state.Show.Video)+":resetKey", nil, &s)
	}
	if d.state.Show == nil || err != nil {
		body := map[string]any{"title": "Live from the trail", "gate": gateFor(d.state.Contract)}
		err = c.Call(ctx, "POST", "/v1/shows", body, &s)
	}
	if d.state.Show = nil; err != nil && fault.KindOf(err) == fault.Conflict { // the folder of an earlier release
		d.say("there is no live show: " + fault.Detail(err))
		return nil
	}
	d.state.Show = &show{s.ID, s.RTMP}
	return err
}
