package encoder_test

import (
	"bytes"
	"errors"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/bluenviron/gortmplib/pkg/amf0"
	"github.com/bluenviron/gortmplib/pkg/bytecounter"
	"github.com/bluenviron/gortmplib/pkg/rawmessage"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/origin/ingest/segmenter"
)

// client is a connection that has sent these bytes after the handshake.
type client struct {
	net.Conn
	sent *bytes.Reader
}

func connect(sent []byte) client {
	return client{sent: bytes.NewReader(slices.Concat([]byte{3}, make([]byte, 2*1536), sent))}
}

func (c client) Read(p []byte) (int, error)     { return c.sent.Read(p) }
func (client) Write(p []byte) (int, error)      { return len(p), nil }
func (client) SetDeadline(time.Time) error      { return nil }
func (client) SetWriteDeadline(time.Time) error { return nil }

func message(kind uint8, body string) []byte {
	var b bytes.Buffer
	w := bytecounter.NewWriter(&b)
	out := rawmessage.Writer{BW: w, BCW: w}
	out.Initialize()

	_ = out.Write(&rawmessage.Message{ChunkStreamID: 3, Type: kind, Body: []byte(body)})
	return b.Bytes()
}

func publish(app, key string) []byte {
	hello, _ := amf0.Data{"connect", 1.0, amf0.Object{{Key: "app", Value: app}}}.Marshal()
	ask, _ := amf0.Data{"publish", 2.0, nil, key}.Marshal()
	return slices.Concat(message(20, string(hello)), message(20, string(ask)))
}

var picture = encoder.Frame{Key: true, At: 5 * time.Hour, Delay: -40 * time.Millisecond, Data: []byte("\x00\x00\x00\x02\x65\x88"),
	Format: encoder.Format{Picture: encoder.Picture{SPS: "\x67\x42\x00\x0a\xf8\x41\xa2", PPS: "\x68\xce\x38\x80", Width: 128, Height: 96}}}

func TestKeyIsFoundHoweverItWasPasted(t *testing.T) {
	for _, typed := range [][2]string{
		{"live", "k_1"}, {"live/", " k_1\n"}, {"live/k_1", ""}, {"live", "rtmp://h/live/k_1"}, {"", "k_1?x=/y"},
		{"live/k_1", "stream"}, {"live/k_1/", "my_stream"}, {"live/k_1", "k_1"}, {"live/k_1?a=b", "x"}, {"live/k_0", "k_1"},
	} {
		c, err := encoder.Greet(connect(publish(typed[0], typed[1])))
		if err != nil || !slices.Contains(c.Keys, "k_1") || c.BandwidthTest {
			t.Errorf("%q: %+v, %v", typed, c, err)
		}
	}
}

func TestBandwidthTestsAreRecognised(t *testing.T) {
	for typed, want := range map[[2]string]bool{
		{"live", "k_1?bandwidthtest=true"}:       true,
		{"live", "k_1?bandwidthtest"}:            true,
		{"live", "k_1?a=b&BandwidthTest=True\n"}: true,
		{"live?bandwidthtest=true", "k_1"}:       true,
		{"live/k_1?bandwidthtest=1", "stream"}:   true,
		{"live", "k_1?bandwidthtest=false"}:      false,
		{"live", "k_1?name=bandwidthtest"}:       false,
	} {
		c, err := encoder.Greet(connect(publish(typed[0], typed[1])))
		if err != nil || c.BandwidthTest != want || !slices.Equal(c.Keys, []string{"k_1"}) {
			t.Errorf("%q: %+v, %v", typed, c, err)
		}
	}
}

// stalled is a client whose reads time out after its last byte.
type stalled struct{ client }

func (c stalled) Read(p []byte) (int, error) {
	if c.sent.Len() == 0 {
		return 0, os.ErrDeadlineExceeded
	}
	return c.client.Read(p)
}

func TestSilenceIsNotCalledADisconnection(t *testing.T) {
	for want, raw := range map[string]net.Conn{
		"the encoder has disconnected":                    connect(publish("live", "k_1")),
		"nothing arrived from the encoder for a minute: ": stalled{connect(publish("live", "k_1"))},
	} {
		c, err := encoder.Greet(raw)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := c.Next(); !errors.Is(err, encoder.ErrGone) || !strings.HasPrefix(fault.Public(err), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestLittleIsReadBeforeTheKey(t *testing.T) {
	c := connect(slices.Concat(message(9, strings.Repeat("x", 1<<20)), publish("live", "k")))
	if _, err := encoder.Greet(c); err == nil || c.sent.Size()-int64(c.sent.Len()) > 32<<10 {
		t.Errorf("%v, with %d bytes left", err, c.sent.Len())
	}
}

func TestRefusalsNameTheCodec(t *testing.T) {
	for want, tag := range map[string][]byte{
		"video codec HEVC is not supported: set the encoder to H.264": message(9, "\x90hvc1xx"),
		"video codec AV1":  message(9, "\x90av01xx"),
		"audio codec MP3":  message(8, "\x2fxxx"),
		"audio codec Opus": message(8, "\x90Opusxx"),
		"to AAC-LC":        message(8, "\xaf\x00\x09\x90"),
		"to stereo":        message(8, "\xaf\x00\x11\x80\x04\xc8\x41"),
	} {
		c, err := encoder.Greet(connect(slices.Concat(tag, publish("live", "k"), tag))) // the first is not parsed
		if err != nil || c.Accept() != nil {
			t.Fatal(err)
		}
		if _, err := c.Next(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestKeyFramesGetTheirParameterSets(t *testing.T) {
	var got encoder.Frame
	err := encoder.ReadFLV(bytes.NewReader(append(picture.FLVStart(), picture.FLV()...)), func(f encoder.Frame) error {
		got = f
		return nil
	})
	p := picture.Format.Picture
	want := "\x00\x00\x00\x07" + p.SPS + "\x00\x00\x00\x04" + p.PPS + string(picture.Data)
	if err != nil || string(got.Data) != want || got.At != picture.At || got.Delay != picture.Delay || got.Format.Picture != p {
		t.Errorf("%+v, %v", got, err)
	}
}

// FuzzConnection takes what a client sends all the way to MP4.
func FuzzConnection(f *testing.F) {
	body := func(tag []byte) string { return string(tag[11 : len(tag)-4]) }
	frame := message(9, body(picture.FLV()))
	f.Add(slices.Concat(publish("live", "k"), message(1, "\x00\x00\x10\x00"), message(8, "\xaf\x00\x12\x10"),
		message(9, body(picture.FLVStart()[13:])), frame, message(8, "\xaf\x01\x21\x10"), frame))
	f.Fuzz(func(t *testing.T, sent []byte) {
		c, err := encoder.Greet(connect(sent))
		if err != nil || c.Accept() != nil {
			return
		}
		frame, err := c.Next()
		start := segmenter.Start{SoundOnly: frame.Sound, Sound: encoder.AAC(48000, 2), SoundScale: 48000}
		timeline, mender, cut := segmenter.NewTimeline(frame.At, 0), segmenter.NewMender(start), segmenter.New(start)
		var mended []encoder.Frame
		for ; err == nil; frame, err = c.Next() {
			frame.At = timeline.Place(frame, 0)
			mended = append(mended, mender.Add(frame)...)
		}
		var pieces []segmenter.Piece
		for _, frame := range append(mended, mender.Flush()...) {
			pieces = append(pieces, cut.Add(frame)...)
		}
		for _, p := range append(pieces, cut.Flush()...) {
			_, _ = p.Init() // it may refuse the format
			if _, err := p.Fragment(1); err != nil || p.End <= p.Start || p.Format.Codecs() == "" {
				t.Errorf("piece from %v to %v: %v", p.Start, p.End, err)
			}
		}
	})
}

func FuzzFLV(f *testing.F) {
	f.Add(append(picture.FLVStart(), picture.FLV()...))
	f.Fuzz(func(t *testing.T, file []byte) {
		_ = encoder.ReadFLV(bytes.NewReader(file), func(f encoder.Frame) error {
			if f.Format.Codecs() == "" {
				t.Error("a frame has no format")
				return io.EOF
			}
			return nil
		})
	})
}
