package codec

import (
	"errors"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// maxText bounds the texts in messages, in both directions.
const maxText = 1024

// lastKind is the highest kind of internal/fault. There are few, so FaultOf compares their names one by
// one.
const lastKind = fault.Changed

// Fault encodes an error for another node. That node may show it to a viewer or creator.
func Fault(err error) *v1.Fault {
	f := &v1.Fault{Kind: fault.KindOf(err).String(), Message: clip(fault.Public(err)), Field: clip(fault.FieldOf(err))}
	if e, ok := errors.AsType[*fault.Error](err); ok {
		f.Op = clip(e.Op)
	}
	return f
}

// FaultOf decodes an error from another node, with its Kind. An unknown Kind becomes Internal.
func FaultOf(f *v1.Fault) error {
	kind := fault.Internal
	for k := fault.Internal; k <= lastKind; k++ {
		if k.String() == f.GetKind() {
			kind = k
		}
	}
	msg := clip(f.GetMessage())
	if msg == "" {
		msg = kind.String()
	}
	return &fault.Error{Op: clip(f.GetOp()), Kind: kind, Field: clip(f.GetField()), Err: errors.New(msg)}
}

// clip bounds a text and makes it valid UTF-8, which protobuf requires.
func clip(s string) string {
	if len(s) > maxText {
		s = s[:maxText]
	}
	return strings.ToValidUTF8(s, "")
}
