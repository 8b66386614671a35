package video

import (
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
)

// conditional is a command from a request with If-Match.
type conditional struct {
	Command   event
	Condition etag.Condition
}

func (conditional) event() {}

func withoutCondition(e event) (event, etag.Condition) {
	if c, isConditional := e.(conditional); isConditional {
		return c.Command, c.Condition
	}
	return e, ""
}

// changedIf is changed, but fails with Changed if the command would replace what its sender has not seen.
func (s *State) changedIf(condition etag.Condition, now time.Time, e event) (*model.Video, error) {
	if condition == "" {
		return s.changed(now, e)
	}

	before := etag.OfVideo(s.next())
	if refersToFile(e) {
		if err := condition.Require(before, etag.File); err != nil {
			return nil, err
		}
	}

	v, err := s.changed(now, e)
	if err != nil || v == nil {
		return nil, err
	}
	if _, isErased := e.(erase); isErased {
		return v, condition.Check(before, nil)
	}
	return v, condition.Check(before, etag.OfVideo(*v))
}

// refersToFile reports whether a command has times in the video's file, or gives up footage.
func refersToFile(e event) bool {
	switch e := e.(type) {
	case edit:
		return e.Chapters != nil
	case setPoster:
		return e.Frame != nil
	case addCaptions, setCaptions, startReplacing, dropPrevious:
		return true
	}
	return false
}
