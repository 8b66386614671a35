package video

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"reflect"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
)

// A creator who changes a video's file may want its old footage to stay private. So a gate admits nobody new until the
// file that it was meant for is ready, and a poster goes with the frame that it shows. origin/catalog/trailer does the
// same for trailers.

// harmlessReplacement returns the id of a video's replacement if that removes no footage, because it was given up or only
// transcodes a show. If that cannot be read, the replacement counts.
func (s *Videos) harmlessReplacement(ctx context.Context, id model.VideoID) model.VideoID {
	v, err := s.ports.Catalog.Get(ctx, id)
	if err != nil || v.Replacement == "" {
		return ""
	}

	next, err := s.ports.Catalog.Get(ctx, v.Replacement)
	isGivenUp := err != nil && fault.KindOf(err) == fault.NotFound
	if isGivenUp || (err == nil && next.Replaces.Recording) {
		return v.Replacement
	}
	return ""
}

func isLosingFootage(v model.Video, harmless model.VideoID) bool {
	return v.Replacement != "" && v.Replacement != harmless
}

// withGate returns the record after setGate, nil if it would not change.
func (s *State) withGate(before model.Video, e setGate) *model.Video {
	v := before
	v.Gate = e.Gate
	v.NextGate = nil
	v.Free = false
	if isLosingFootage(v, e.Harmless) {
		v.Gate = gate.Meanwhile(before.Gate, e.Gate, s.parseGate)
	}
	if !bytes.Equal(v.Gate, e.Gate) {
		v.NextGate = &model.NextGate{Replacement: v.Replacement, Gate: e.Gate}
	}

	if reflect.DeepEqual(v, before) {
		return nil
	}
	return &v
}

// deferFree completes an edit. A video that it has made a free episode may have to wait for its new file, and stops
// waiting when it changes series or is not to be free any more.
func deferFree(v *model.Video, before model.Video, e edit) {
	becomesFree := e.Free != nil && *e.Free
	isWaiting := v.NextGate != nil && v.NextGate.Free

	switch {
	case becomesFree && isLosingFootage(*v, e.Harmless) && !gate.IsPublic(before.Gate):
		next := model.NextGate{Replacement: v.Replacement, Free: true}
		if v.NextGate != nil { // it tells the series that the video has been given its gate
			next.Gate = v.NextGate.Gate
		}
		v.Gate = before.Gate
		v.NextGate = &next
		v.Free = false
	case becomesFree, isWaiting && (e.Free != nil || v.Series != before.Series):
		v.NextGate = nil
	}
}

// takeNextGate gives a video the gate that waits for the file of a replacement. It returns notes for the creator.
func takeNextGate(v *model.Video, replacement model.VideoID) (notes []string) {
	next := v.NextGate
	switch {
	case next == nil:
		return nil
	case next.Replacement != replacement:
		return []string{"the wider gate that was meant for another new file has not taken effect: set it again if it is right for this one"}
	case next.Free:
		v.Gate, v.Free = json.RawMessage(model.PublicGate), true
	default:
		v.Gate = next.Gate
	}

	v.NextGate = nil
	return nil
}

// fileChanged adapts what was made from the old file of a video to its new one, and records the change. Shift is where
// the new file begins in the old one, in seconds; nil if they have different footage.
func fileChanged(v *model.Video, shift *float64, now time.Time, notes []string) {
	if v.PosterFrame != nil {
		frame := model.Frame{File: v.Manifest.Number(), Seconds: -1}
		if shift != nil {
			frame.Seconds = v.PosterFrame.Seconds - *shift
		}
		v.PosterFrame = &frame

		if frame.Seconds < 0 || frame.Seconds >= v.Manifest.Duration.Seconds() {
			v.Poster, v.PosterFrame = nil, nil
			notes = append(notes, "the poster was removed together with the frame that it showed: the video has the automatic one")
		}
	}

	replaced := model.Replaced{At: now.UTC().Round(0), SameStartSince: now.UTC().Round(0), Notes: notes}
	if shift != nil && *shift == 0 {
		replaced.SameStartSince = v.CreatedAt
		if v.Replaced != nil {
			replaced.SameStartSince = cmp.Or(v.Replaced.SameStartSince, v.Replaced.At)
		}
	}
	if v.Trailer != "" {
		replaced.Notes = append(notes, "if the trailer was made from footage that is gone, it is deleted: make it again")
	}
	v.Replaced = &replaced
}
