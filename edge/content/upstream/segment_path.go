package upstream

import (
	"net/url"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	maxLeaves    = 64  // of a blob that one edge requests from another: 64 MiB in all
	maxCIDLength = 128 // characters; ours have 59
)

// SegmentPath returns the path at which an edge serves a blob to other edges. It lists the blob's
// leaves, because the serving edge may not know the video.
func SegmentPath(b model.Blob) string {
	var s strings.Builder
	s.WriteString("/segments/" + url.PathEscape(b.CID) + "?size=" + strconv.FormatInt(b.Size, 10))
	for _, l := range b.Leaves {
		s.WriteString("&leaf=" + url.QueryEscape(l.CID) + "." + strconv.FormatInt(l.Size, 10))
	}
	return s.String()
}

// ParseSegment parses the CID and the query of a SegmentPath.
func ParseSegment(id string, q url.Values) (model.Blob, error) {
	const op = "edge/content/upstream.ParseSegment"
	b := model.Blob{CID: id}
	size, err := strconv.ParseInt(q.Get("size"), 10, 64)
	if err != nil || size < 0 || id == "" || len(id) > maxCIDLength || len(q["leaf"]) > maxLeaves {
		return b, fault.New(op, fault.Invalid, "blob %.80q with %d leaves: want a CID, a size and at most %d leaves", id, len(q["leaf"]), maxLeaves)
	}
	b.Size = size
	sum := int64(0)
	for _, l := range q["leaf"] {
		cid, text, _ := strings.Cut(l, ".")
		n, err := strconv.ParseInt(text, 10, 64)
		if err != nil || n <= 0 || n > maxBlockBytes || cid == "" || len(cid) > maxCIDLength {
			return b, fault.New(op, fault.Invalid, "leaf %.80q: want a CID, a dot and a size", l)
		}
		b.Leaves = append(b.Leaves, model.Leaf{CID: cid, Size: n})
		sum += n
	}
	if len(b.Leaves) > 0 && sum != size {
		return b, fault.New(op, fault.Invalid, "blob has %d bytes, but its leaves have %d", size, sum)
	}
	return b, nil
}
