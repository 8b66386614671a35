package videometa

import (
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
)

// CheckTrace returns why v.Trace cannot have just been changed, or nil.
func CheckTrace(v model.Video) error {
	const op, field = "internal/media/videometa.CheckTrace", "/trace"
	switch {
	case v.State == model.Uploaded || v.State == model.Probed || v.State == model.Transcoding:
		return fault.At(op, fault.Conflict, field, "the file is already being encoded: change this when it is ready, then replace the file")
	case !v.Trace:
		return nil
	case v.Show.Open():
		return fault.At(op, fault.Conflict, field, "shows cannot be traced: use viewer_overlay to show each viewer's address over the picture")
	case gate.IsPublic(v.Gate):
		return fault.At(op, fault.Invalid, field, "a public video cannot be traced, because its viewers do not sign in: give it a gate")
	}
	return nil
}
