package playback

import (
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/listener"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
)

// sendFile sends a segment or another file from the cache, or the range of it that was
// requested.
func (a *answer) sendFile(f file) (outcome string, err error) {
	begun := time.Now()
	fixed := a.headers.of(f.blob)
	part := reply.PartOf(a.r, fixed.etag[0], f.blob.Size)
	if !part.HasBytes() {
		fixed.set(a.w.Header())
		return part.SendStatus(a.w, a.r, f.blob.Size), nil
	}
	obj, source, err := a.openBlob(a.r.Context(), a.object, f.blob)
	if err != nil {
		return "", err
	}
	if source == cache.Hit && a.r.Method == http.MethodGet && a.r.ProtoMajor == 3 {
		if err := a.Check(); err != nil { // locating the file may have taken long
			return "", err
		}
		if stream, ok := listener.TakeStream(a.w); ok {
			a.stream = stream
			data, _ := obj.Bytes(a.r.Context()) // never waits, so it cannot fail
			own := fixed.fields(f, part)
			own.Add(serverTiming, hitTiming)
			a.Metrics.firstByte.Observe(time.Since(begun).Seconds())
			return string(source), a.sendStream(part.Status, &own, data[part.From:part.To])
		}
	}
	h := a.w.Header()
	fixed.set(h)
	h["Content-Type"] = contentTypes[f.contentType]
	if part.Status == http.StatusPartialContent {
		h["Content-Length"] = []string{strconv.FormatInt(part.To-part.From, 10)}
		h["Content-Range"] = []string{part.ContentRange(f.blob.Size)}
	} else if !hidesLength(a.r, a.object) {
		h["Content-Length"] = fixed.length
	}
	a.limitTime(part.To - part.From)
	a.bind()
	if part.To-part.From > bufferedBytes {
		a.slots = listener.WriteSlotsOf(a.r)
	}
	if err := obj.Ready(a.ctx); err != nil {
		return "", fault.Wrap("edge/playback.sendFile", err)
	}
	if err := a.Check(); err != nil { // the fill may have taken long
		return "", err
	}
	timeCache(h, source, time.Since(begun))
	a.writeStatus(part.Status)
	a.Metrics.firstByte.Observe(time.Since(begun).Seconds())
	if a.r.Method == http.MethodHead {
		return string(source), nil
	}
	return string(source), a.copy(obj, part.From, part.To, source)
}

// bufferedBytes is the size of the buffer in which net/http keeps a body until the handler returns.
// A smaller body is then sent together with the end of the response. If it was flushed before, HTTP/2
// would need another frame and another system call for the end.
const bufferedBytes = 4 << 10

// copy writes bytes [from, to) of a file. If they are more than bufferedBytes, it also flushes the
// last ones, because bytes that are buffered when the handler returns can no longer be cut.
func (a *answer) copy(obj cache.Object, from, to int64, source cache.Outcome) error {
	rc := http.NewResponseController(a.w)
	if source != cache.Hit {
		// Without this flush, the header would wait for the first 4 KiB of a slow fill.
		if err := rc.Flush(); err != nil {
			return err
		}
	}
	n, err := obj.CopyTo(a.ctx, a, from, to)
	a.Metrics.bytes(a.r, a.object, n)
	// Without a flush, net/http would add the length that is hidden from some players.
	if err != nil || to-from <= bufferedBytes && !hidesLength(a.r, a.object) {
		return err
	}
	return rc.Flush()
}

// sendStream sends a whole response over HTTP/3 in as few writes as possible.
func (a *answer) sendStream(status int, own *listener.Fields, body []byte) error {
	own.Add("Date", a.clock.date(time.Now()))
	n, err := a.stream.Send(a.w, status, own, body, streamGuard{a})
	a.Metrics.bytes(a.r, a.object, n)
	return err
}

// sendUrgent sends the response of a key or playlist, which playback waits for, ahead of
// segments on the same connection (RFC 9218, 10). Over HTTP/3 it is a single write, and for a
// key a single packet.
func (a *answer) sendUrgent(status int, body []byte) error {
	if err := a.Check(); err != nil {
		return err
	}
	if a.r.ProtoMajor == 3 {
		if a.unbind() { // the stream has a hook of its own
			return http.ErrAbortHandler
		}
		if stream, ok := listener.TakeStream(a.w); ok {
			a.stream = stream
			stream.Prioritize()
			return a.sendStream(status, new(listener.Fields), body)
		}
	}
	a.writeStatus(status)
	if _, err := a.Write(body); err != nil || len(body) <= bufferedBytes {
		return err
	}
	return http.NewResponseController(a.w).Flush()
}
