package live

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/bluenviron/gortmplib/pkg/amf0"
	"github.com/bluenviron/gortmplib/pkg/bytecounter"
	"github.com/bluenviron/gortmplib/pkg/handshake"
	"github.com/bluenviron/gortmplib/pkg/rawmessage"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const soundTag, pictureTag, metadataTag = 8, 9, 18

// tag is a message of an encoder. The tests send them in ways that ffmpeg's muxer would tidy up.
type tag struct {
	kind    uint8
	at, due time.Duration // its timestamp, and when it is sent
	body    []byte
}

func (m tag) isFrame(kind uint8) bool { return m.kind == kind && m.body[1] == 1 }

func (m tag) between(from, to float64) bool { return m.at.Seconds() >= from && m.at.Seconds() < to }

// beepHertz is the pitch of the beeps.
const beepHertz = 800

// flashing returns the options with which ffmpeg makes a grey picture that flashes when its sound beeps: at 0.5 s, and
// then every second. Key frames come every 2 s.
func flashing(size string, seconds int, more ...string) []string {
	const lit = "between(mod(t\\,1)\\,0.5\\,0.6)"
	sources := fmt.Sprintf("-f lavfi -i color=gray:s=%s:r=30,drawbox=c=white:t=fill:enable='%s'[out0];"+
		"aevalsrc='0.3*sin(2*PI*%d*t)*%[2]s':s=48000[out1] -t %[4]d", size, lit, beepHertz, seconds)
	return slices.Concat(strings.Fields(sources), strings.Fields(
		"-c:v libx264 -preset veryfast -tune zerolatency -pix_fmt yuv420p -g 60 -sc_threshold 0 -c:a aac -ac 2"), more)
}

// film returns what ffmpeg would send for flashing.
func film(t *testing.T, seconds int, more ...string) (tags []tag) {
	t.Helper()
	file := t.TempDir() + "/film.flv"
	noError(t, harness.FFmpeg(t.Context(), append(flashing("320x180", seconds, more...), file)...))
	rest, err := os.ReadFile(file)
	noError(t, err)
	for rest = rest[13:]; len(rest) > 0; {
		size := binary.BigEndian.Uint32(rest) & 0xffffff
		at := time.Duration(binary.BigEndian.Uint32(rest[4:])>>8) * time.Millisecond
		tags = append(tags, tag{rest[0], at, at, rest[11 : 11+size]})
		rest = rest[11+size+4:]
	}
	return tags
}

// edit returns the tags that a function keeps, with its changes.
func edit(tags []tag, keep func(*tag) bool) (kept []tag) {
	for _, m := range tags {
		if keep(&m) {
			kept = append(kept, m)
		}
	}
	return kept
}

// rawEncoder is a connection that publishes.
type rawEncoder struct {
	conn  net.Conn
	out   *rawmessage.Writer
	began time.Time
}

func (s *stage) connect() *rawEncoder {
	s.t.Helper()
	address, err := url.Parse(s.show.RTMP)
	noError(s.t, err)
	conn, err := (&net.Dialer{}).DialContext(s.t.Context(), "tcp", address.Host)
	noError(s.t, err)
	s.t.Cleanup(func() { _ = conn.Close() })
	_, _, err = handshake.DoClient(conn, false, false)
	noError(s.t, err, conn.SetReadDeadline(time.Now().Add(wait.HangBound)))
	counted := bytecounter.NewWriter(conn)
	e := &rawEncoder{conn: conn, out: &rawmessage.Writer{BW: counted, BCW: counted}}
	e.out.Initialize()

	for _, command := range []amf0.Data{
		{"connect", 1.0, amf0.Object{{Key: "app", Value: "live"}}}, {"publish", 2.0, nil, path.Base(address.Path)},
	} {
		body, err := command.Marshal()
		noError(s.t, err, e.out.Write(&rawmessage.Message{ChunkStreamID: 3, Type: 20, Body: body}))
	}
	var said []byte
	for in := bufio.NewReader(conn); !bytes.HasSuffix(said, []byte("Publish.Start")); {
		b, err := in.ReadByte()
		noError(s.t, err)
		said = append(said, b)
	}
	e.began = time.Now()
	return e
}

// send sends tags when they are due.
func (e *rawEncoder) send(t *testing.T, tags []tag) {
	t.Helper()
	for _, m := range slices.SortedStableFunc(slices.Values(tags), func(a, b tag) int { return cmp.Compare(a.due, b.due) }) {
		<-time.After(time.Until(e.began.Add(m.due))) // the pace of a camera
		noError(t, e.out.Write(
			&rawmessage.Message{ChunkStreamID: m.kind, Type: m.kind, Timestamp: m.at, MessageStreamID: 1, Body: m.body}))
	}
}

// hangUp returns once the origin has read everything.
func (e *rawEncoder) hangUp(t *testing.T) {
	t.Helper()
	noError(t, e.conn.(*net.TCPConn).CloseWrite(), e.conn.SetReadDeadline(time.Now().Add(wait.HangBound)))
	_, err := io.Copy(io.Discard, e.conn)
	noError(t, err)
}

// sendRaw sends tags over a connection of their own.
func (s *stage) sendRaw(tags []tag) {
	s.t.Helper()
	e := s.connect()
	e.send(s.t, tags)
	e.hangUp(s.t)
}
