package video

import (
	"context"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// The origin itself supplies the file of some videos: an excerpt of a video, or a file at an address. The Supplier
// sends it as an upload, so the usual reports about uploads arrive while it runs. After a restart it begins again.

type (
	// setSupply is the command of SupplyFrom.
	setSupply struct{ model.Supply }
	// supply starts the Supplier, and supplied is its end.
	supply   struct{ Video model.Video }
	supplied struct{ Err error }
)

func (setSupply) event()      {}
func (supplied) event()       {}
func (supply) String() string { return "supply" }

// supplyWork is the work of the Supplier.
type supplyWork struct {
	underWay  bool
	delivered bool      // the upload is complete, and the upload server will report that
	failed    int       // attempts
	at        time.Time // of the next attempt
}

// SupplyFrom makes the origin get the file of a video that has none. It fails with Conflict for any other video.
func (s *Videos) SupplyFrom(ctx context.Context, id model.VideoID, from model.Supply) (model.Video, error) {
	return s.command(ctx, "actors/video.SupplyFrom", id, setSupply{from})
}

// withSupply returns the record after setSupply.
func (s *State) withSupply(v model.Video, from model.Supply) (*model.Video, error) {
	hasNoFile := v.State == model.Created || v.State == model.Failed
	if !hasNoFile || v.AwaitsSupply() || s.supply.underWay {
		return nil, fault.New("actors/video.SupplyFrom", fault.Conflict, "the video is already getting a file")
	}
	s.supply = supplyWork{}
	v.Supply, v.State, v.Upload, v.Reason = from, model.Created, "", ""
	v.Source, v.Plan, v.Done, v.Beginning = nil, nil, nil, nil
	return &v, nil
}

// resumeSupply starts the Supplier, if the video waits for it.
func (s *State) resumeSupply() []effect {
	w := &s.supply
	if !s.v.AwaitsSupply() || w.underWay || w.delivered || !w.at.IsZero() {
		return nil
	}
	w.underWay = true
	return []effect{supply{s.v}}
}

// supplied handles the end of the Supplier.
func (s *State) supplied(now time.Time, err error) []effect {
	w := &s.supply
	w.underWay, w.delivered = false, err == nil
	switch {
	case err == nil || s.stopped || !s.next().AwaitsSupply():
		return nil
	case fault.KindOf(err) != fault.Unavailable:
		return s.fail(fault.Public(err))
	case w.failed+1 >= maxTries:
		return s.fail(fmt.Sprintf("failed %d times: %s", maxTries, fault.Public(err)))
	}
	w.at = now.Add(pause(w.failed))
	w.failed++
	return nil
}

// dropSupplied makes a video that is about to fail give up the file that the origin has supplied, if that is incomplete
// or a decrypted excerpt.
func dropSupplied(v *model.Video) {
	if v.AwaitsSupply() || v.Excerpt != nil {
		v.Fetch, v.Upload = nil, ""
		v.Plan, v.Done, v.Beginning = nil, nil, nil
	}
}

func (a *shell) supply(ef supply) {
	ctx, self := a.ctx, a.self
	a.s.tasks.Start(func() {
		start := time.Now()
		err := a.s.ports.Supplier.Supply(ctx, ef.Video)
		if ctx.Err() != nil {
			return // not a failure: the video is deleted, or its next actor begins again
		}
		a.s.metrics.step("supply", err, time.Since(start))
		a.s.root.Send(self, message{supplied{err}})
	})
}
