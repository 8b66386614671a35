package playback

import (
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// SegmentPrefix is the common prefix of the paths from which a CDN pulls segments.
	SegmentPrefix = "/segments/"

	// sharedCacheControl lets any cache keep a segment for a year: its path has the hash of its bytes.
	sharedCacheControl = "public, max-age=31536000, immutable, no-transform"
)

// errNotShared does not say which part of a path is wrong, so that it reveals nothing about a video.
var errNotShared = fault.New("edge/playback.Pull", fault.NotFound, "no published video has this segment")

// Pull sends an encrypted media segment to a CDN, or to anybody else who knows its CID. All get the
// same bytes. It reads the path values video, rendition, number and file, which is the CID with ".m4s".
// If it returns an error, it has written nothing.
func (h *Handler) Pull(w http.ResponseWriter, r *http.Request) error {
	outcome, err := h.pull(w, r)
	switch {
	case err != nil && r.Context().Err() != nil:
		outcome = "left"
	case err != nil:
		outcome = fault.KindOf(err).String()
	}
	h.Metrics.pulled(r, outcome)
	return err
}

func (h *Handler) pull(w http.ResponseWriter, r *http.Request) (outcome string, err error) {
	const op = "edge/playback.Pull"
	video := model.VideoID(r.PathValue("video"))
	number, isNumber := parseNumber(r.PathValue("number"))
	cid, isSegment := strings.CutSuffix(r.PathValue("file"), ".m4s")
	if !isNumber || !isSegment || video.IsPreview() {
		return "", errNotShared
	}
	v, err := h.Facts.Video(r.Context(), video)
	if err != nil {
		if fault.KindOf(err) == fault.NotFound {
			return "", errNotShared
		}
		return "", fault.Wrap(op, err)
	}
	o := object{kind: segmentObject, rendition: r.PathValue("rendition"), number: number}
	blob := sharedSegment(v, o, cid)
	if blob == nil {
		return "", errNotShared
	}

	etag := h.headers.of(blob).etag
	part := reply.PartOf(r, etag[0], blob.Size)
	var body []byte
	outcome = "ok"
	if part.HasBytes() && r.Method == http.MethodGet {
		obj, source, err := h.open(r.Context(), video, o, blob)
		if err != nil {
			return "", fault.Wrap(op, err)
		}
		// A CDN keeps what it gets, even a range, so nothing is sent before the whole segment is verified.
		data, err := obj.Bytes(r.Context())
		if err != nil {
			return "", fault.Wrap(op, err)
		}
		body, outcome = data[part.From:part.To], string(source)
	}

	header := w.Header()
	header["Etag"], header["Accept-Ranges"] = etag, acceptRanges
	header.Set("Cache-Control", sharedCacheControl) // a refusal replaces it
	if !part.HasBytes() {
		return part.SendStatus(w, r, blob.Size), nil
	}
	header["Content-Type"] = contentTypes[segmentType]
	header.Set("Content-Length", strconv.FormatInt(part.To-part.From, 10))
	if part.Status == http.StatusPartialContent {
		header.Set("Content-Range", part.ContentRange(blob.Size))
	}
	deadline := time.Now().Add(responseTime(int64(len(body)), h.UnderWay()))
	_ = http.NewResponseController(w).SetWriteDeadline(deadline) // fails only when the connection has ended
	w.WriteHeader(part.Status)
	if len(body) == 0 {
		return outcome, nil
	}
	n, err := w.Write(body)
	h.Metrics.bytes(r, o, int64(n))
	if err != nil {
		outcome = "left" // Content-Length tells the CDN that the response is incomplete
	}
	return outcome, nil
}

// sharedSegment returns a media segment that shared caches may have, or nil. Replaced files count
// until they are deleted, because their viewers have playlists that name the CDN.
func sharedSegment(v *model.PublicVideo, o object, cid string) *model.Blob {
	for _, m := range append([]*model.Manifest{v.Manifest}, v.Previous...) {
		if !mayBeShared(v.ID, m) {
			continue
		}
		if rc := m.Rendition(o.rendition); rc != nil && o.number < len(rc.Segments) && rc.Segments[o.number].CID == cid {
			return &rc.Segments[o.number].Blob
		}
	}
	return nil
}
