package encoder

import (
	"encoding/binary"
	"errors"
	"io"
	"net"
	"os"
	"time"

	"github.com/bluenviron/gortmplib/pkg/amf0"
	"github.com/bluenviron/gortmplib/pkg/bytecounter"
	"github.com/bluenviron/gortmplib/pkg/handshake"
	"github.com/bluenviron/gortmplib/pkg/message"
	"github.com/bluenviron/gortmplib/pkg/rawmessage"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// helloBytes and helloTime limit a connection until it has named its key.
	helloBytes = 32 << 10
	helloTime  = 10 * time.Second
	// pendingBytes limits the messages that have begun and are not complete.
	pendingBytes = 12 << 20
	// MaxSilence is how long an encoder may send no frame. A mobile uplink can stall for many seconds and recover.
	MaxSilence = time.Minute
	reportTime = 10 * time.Second
	// The reader allocates a chunk before it arrives, and keeps a slice for each.
	minChunk, maxChunk = 64, 1 << 20
	ackWindow          = 2_500_000
)

// ErrGone is in the error of a connection that has ended or fallen silent.
var ErrGone = errors.New("the encoder has disconnected")

// ErrSilent is in the error of a connection that has sent no frame for MaxSilence, and so is ErrGone.
var ErrSilent = errors.New("nothing arrived from the encoder for a minute: check its connection")

// Conn is the connection of an encoder. It reads raw messages instead of using gortmplib.ServerConn, which parses
// media before the key and AMF to any depth, and cannot say why it refuses a stream.
type Conn struct {
	net.Conn
	Address // set when it asks to publish

	app    string // the path of its server address
	budget io.LimitedReader
	in     *rawmessage.Reader
	out    *message.Writer
	tags   tags
}

// Greet talks to a client until it asks to publish.
func Greet(raw net.Conn) (*Conn, error) {
	const op = "origin/ingest/encoder.Greet"
	c := &Conn{Conn: raw, budget: io.LimitedReader{R: raw, N: helloBytes}}
	_ = raw.SetDeadline(time.Now().Add(helloTime)) // if it is closed, reading fails
	counted := bytecounter.NewReadWriter(struct {
		io.Reader
		io.Writer
	}{&c.budget, raw})
	if rc4, _, err := handshake.DoServer(counted, false); err != nil || rc4 != nil {
		return nil, fault.New(op, fault.Invalid, "no RTMP handshake")
	}

	c.out = &message.Writer{BW: counted, BCW: counted.Writer}
	c.out.Initialize()

	acknowledge := func(n uint32) error { return c.out.Write(&message.Acknowledge{Value: n}) }
	c.in = &rawmessage.Reader{BR: counted, BCR: counted.Reader, OnAckNeeded: acknowledge}
	c.in.Initialize()

	for { // until the budget is spent
		m, err := c.read()
		if err != nil {
			return nil, fault.As(op, fault.Invalid, err)
		}
		if message.Type(m.Type) != message.TypeCommandAMF0 {
			continue
		}
		if publishes, err := c.command(m.Body); err != nil || publishes {
			return c, fault.As(op, fault.Invalid, err)
		}
	}
}

// command answers a command, which is a name, a number, an object and arguments.
func (c *Conn) command(body []byte) (publishes bool, err error) {
	args, err := amf0.Unmarshal(body)
	if err != nil || len(args) < 3 {
		return false, err
	}
	name, _ := args[0].(string)
	id, _ := args[1].(float64)
	result := func(values ...any) message.Message {
		return &message.CommandAMF0{ChunkStreamID: 3, Name: "_result", CommandID: int(id), Arguments: values}
	}
	switch name {
	case "connect":
		details, _ := args[2].(amf0.Object)
		c.app, _ = details.GetString("app")
		return false, c.send(&message.SetWindowAckSize{Value: ackWindow},
			&message.SetPeerBandwidth{Value: ackWindow, Type: 2}, &message.SetChunkSize{Value: 4096},
			result(amf0.Object{}, status("status", "NetConnection.Connect.Success", "connected")))
	case "createStream":
		return false, c.send(result(nil, float64(1)))
	case "play":
		return false, fault.New("origin/ingest/encoder.command", fault.Invalid, "this port is only for encoders")
	case "publish":
		name, _ := args[min(3, len(args)-1)].(string)
		c.Address = parseAddress(c.app, name)
		return true, nil
	}
	return false, nil
}

// read returns the next message, and applies it if it concerns the protocol.
func (c *Conn) read() (*rawmessage.Message, error) {
	m, err := c.in.Read()
	if err != nil || len(m.Body) < 4 {
		return m, err
	}
	switch n := binary.BigEndian.Uint32(m.Body); message.Type(m.Type) {
	case message.TypeSetChunkSize:
		if n < minChunk || n > maxChunk {
			return nil, fault.New("origin/ingest/encoder.read", fault.Unsupported,
				"the RTMP chunk size is %d, want %d to %d", n, minChunk, maxChunk)
		}
		err = c.in.SetChunkSize(n)
	case message.TypeAbortMessage:
		c.in.AbortChunkStream(n)
	case message.TypeSetWindowAckSize:
		c.in.SetWindowAckSize(n)
	case message.TypeUserControl:
		if message.UserControlType(n>>16) == message.UserControlTypePingRequest && len(m.Body) == 6 {
			err = c.send(&message.UserControlPingResponse{ServerTime: binary.BigEndian.Uint32(m.Body[2:])})
		}
	}
	return m, err
}

// Accept tells the encoder to begin.
func (c *Conn) Accept() error {
	c.budget.N = pendingBytes
	return c.report("status", "NetStream.Publish.Start", "publishing")
}

// Refuse tells the encoder why it must stop. OBS shows this code as a wrong key, and ffmpeg prints the reason.
func (c *Conn) Refuse(reason string) {
	_ = c.report("error", "NetStream.Publish.BadName", reason) // the creator can also look it up
}

// Next returns the next frame.
func (c *Conn) Next() (Frame, error) {
	_ = c.SetDeadline(time.Now().Add(MaxSilence)) // if it is closed, reading fails
	for {
		m, err := c.read()
		if err != nil {
			return Frame{}, readError(err)
		}
		const headers = 18 // at most, and 5 for each further chunk
		c.budget.N = min(pendingBytes, c.budget.N+int64(headers+len(m.Body)+len(m.Body)/minChunk*5))
		if f, err := c.tags.frame(m.Type, m.Timestamp, m.Body); err != nil || len(f.Data) > 0 {
			return f, err
		}
	}
}

// Announced returns what the encoder's latest metadata has announced. Only the caller of Next may use it.
func (c *Conn) Announced() Announcement { return c.tags.announced }

// Findings returns what was wrong with the stream so far. Only the caller of Next may use it.
func (c *Conn) Findings() Findings { return c.tags.findings }

// readError names the cause of a failed read for the creator.
func readError(err error) error {
	const op = "origin/ingest/encoder.Next"
	switch {
	case fault.KindOf(err) == fault.Unsupported:
		return err
	case errors.Is(err, os.ErrDeadlineExceeded):
		return fault.Hide(op, fault.Unavailable, ErrSilent.Error(), errors.Join(ErrGone, ErrSilent))
	}
	return fault.Hide(op, fault.Unavailable, ErrGone.Error(), errors.Join(ErrGone, err))
}

func (c *Conn) report(level, code, text string) error {
	_ = c.SetWriteDeadline(time.Now().Add(reportTime)) // if it is closed, writing fails
	return c.send(&message.CommandAMF0{ChunkStreamID: 5, MessageStreamID: 1 << 24, Name: "onStatus",
		Arguments: []any{nil, status(level, code, text)}})
}

func status(level, code, text string) amf0.Object {
	return amf0.Object{{Key: "level", Value: level}, {Key: "code", Value: code}, {Key: "description", Value: text}}
}

func (c *Conn) send(all ...message.Message) error {
	for _, m := range all {
		if err := c.out.Write(m); err != nil {
			return fault.As("origin/ingest/encoder.send", fault.Unavailable, err)
		}
	}
	return nil
}
