package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/quic-go/qpack"
	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"
	"github.com/quic-go/quic-go/quicvarint"
)

// Keys and segments, which players request all the time, are requested here over the same
// connection and with the same bytes as http3.ClientConn would send, but without net/http's
// requests and responses. Those took a quarter of this program's CPU time, which the edge needs.
const (
	dataFrame    = 0x0 // RFC 9114, 7.2.1
	headersFrame = 0x1
	maxAnswer    = 16 << 20
)

// line is a viewer's connection.
type line struct {
	*http3.ClientConn
	quic *quic.Conn
}

// endedByEdge reports whether the edge has closed the connection, or does not know it any more.
func (l *line) endedByEdge() bool {
	cause := context.Cause(l.quic.Context())
	closed, ok := errors.AsType[*quic.ApplicationError](cause)
	_, unknown := errors.AsType[*quic.StatelessResetError](cause)
	return unknown || ok && closed.Remote
}

// answer is what counts of a response.
type answer struct {
	size    int           // of the body
	handler time.Duration // the edge's own time for a key; 0 if it does not tell
}

// ask sends a GET and reads the whole response into a buffer. It returns an error if the status is not 200.
func (l *line) ask(authority, path string, into *bytes.Buffer) (answer, error) {
	str, err := l.quic.OpenStream()
	if err != nil {
		return answer{}, err
	}
	_ = str.SetDeadline(time.Now().Add(patience)) // never fails
	into.Reset()
	appendRequest(into, authority, path)
	_, err = str.Write(into.Bytes())
	_ = str.Close() // an earlier error repeats when reading
	into.Reset()
	if err == nil {
		var n int64
		if n, err = into.ReadFrom(io.LimitReader(str, maxAnswer+1)); err == nil && n > maxAnswer {
			err = fmt.Errorf("response larger than %d bytes", maxAnswer)
		}
	}
	if err != nil {
		str.CancelRead(quic.StreamErrorCode(http3.ErrCodeRequestCanceled))
		str.CancelWrite(quic.StreamErrorCode(http3.ErrCodeRequestCanceled))
		return answer{}, err
	}
	return readAnswer(into.Bytes())
}

// appendRequest appends the HEADERS frame of a GET.
func appendRequest(to *bytes.Buffer, authority, path string) {
	const room = 5 // frame type, and the length in four bytes
	to.Write(make([]byte, room))
	e := qpack.NewEncoder(to)
	for _, f := range []qpack.HeaderField{{Name: ":authority", Value: authority}, {Name: ":method", Value: http.MethodGet}, {Name: ":path", Value: path},
		{Name: ":scheme", Value: "https"}, {Name: "accept-encoding", Value: "gzip"}, {Name: "user-agent", Value: "quic-go HTTP/3"}} {
		_ = e.WriteField(f) // never fails
	}
	b := to.Bytes()
	b[0] = headersFrame
	quicvarint.AppendWithLen(b[1:1], uint64(len(b)-room), room-1)
}

// readAnswer parses a response: a HEADERS frame and DATA frames.
func readAnswer(b []byte) (got answer, err error) {
	status, text := 0, ""
	for len(b) > 0 {
		kind, n, err := quicvarint.Parse(b)
		if err != nil {
			return answer{}, err
		}
		b = b[n:]
		size, n, err := quicvarint.Parse(b)
		if err != nil {
			return answer{}, err
		}
		if b = b[n:]; size > uint64(len(b)) {
			return answer{}, errors.New("truncated frame")
		}
		frame := b[:size]
		b = b[size:]
		switch {
		case kind == headersFrame && status == 0:
			if status, got.handler, err = readFields(frame); err != nil {
				return answer{}, err
			}
		case kind == dataFrame && status != 0:
			if got.size += len(frame); status != http.StatusOK && text == "" {
				text = string(frame[:min(len(frame), 200)])
			}
		}
	}
	if status != http.StatusOK {
		return answer{}, fmt.Errorf("status %d: %s", status, text)
	}
	return got, nil
}

// readFields returns the status, and the time for a key from Server-Timing.
func readFields(fields []byte) (status int, key time.Duration, err error) {
	next := qpack.NewDecoder().Decode(fields)
	for {
		f, err := next()
		switch {
		case errors.Is(err, io.EOF):
			return status, key, nil
		case err != nil:
		case f.Name == ":status":
			status, err = strconv.Atoi(f.Value)
		case f.Name == "server-timing":
			if _, millis, ok := strings.Cut(f.Value, "key;dur="); ok {
				key, err = time.ParseDuration(millis + "ms")
			}
		}
		if err != nil {
			return 0, 0, err
		}
	}
}

// fetch requests a key or a segment, and connects first if necessary. It reports whether that succeeded.
func (v *player) fetch(ctx context.Context, object, path string) bool {
	within, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	reused := !v.isOffline()
	if !reused && !v.connect(within, ctx) {
		return false
	}
	into := buffers.Get().(*bytes.Buffer)
	defer buffers.Put(into)
	authority, folder, _ := strings.Cut(strings.TrimPrefix(v.play, "https://"), "/")
	into.Reset()
	begun := time.Now()
	got, err := v.conn.ask(authority, "/"+folder+path, into)
	if err != nil && reused && into.Len() == 0 && v.repeats(within, ctx) {
		got, err = v.conn.ask(authority, "/"+folder+path, into)
	}
	if ctx.Err() != nil {
		return false // end of the run
	}
	v.report.add(object, begun, got, err)
	return err == nil
}
