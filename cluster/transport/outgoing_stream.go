package transport

import (
	"context"
	"io"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
)

// openStream opens the stream to a peer once the connection is up, waiting for at most connectTimeout.
func openStream(ctx context.Context, desc *grpc.StreamDesc, cc *grpc.ClientConn, method string, open grpc.Streamer, opts ...grpc.CallOption) (grpc.ClientStream, error) {
	ctx, cancel := context.WithCancel(ctx)
	timeout := time.AfterFunc(connectTimeout, cancel)
	s, err := open(ctx, desc, cc, method, append(opts, grpc.WaitForReady(true))...)
	if err != nil {
		cancel()
		return nil, err
	}
	timeout.Stop() // if it has fired, the stream ends at once and is opened again
	return &outgoingStream{ClientStream: s}, nil
}

// outgoingStream reports io.EOF instead of an error once this node has closed it. The library reacts to an error by
// closing the peer's current stream, so an error from a replaced stream would start a reconnect loop.
type outgoingStream struct {
	grpc.ClientStream
	closed atomic.Bool
	broken atomic.Bool // a send failed: RecvMsg must report that, or the library never reconnects
}

func (s *outgoingStream) SendMsg(m any) error {
	err := s.ClientStream.SendMsg(m)
	if err != nil {
		s.broken.Store(true)
	}
	return err
}

func (s *outgoingStream) CloseSend() error {
	s.closed.Store(true)
	return s.ClientStream.CloseSend()
}

func (s *outgoingStream) RecvMsg(m any) error {
	err := s.ClientStream.RecvMsg(m)
	if err != nil && s.closed.Load() && !s.broken.Load() {
		return io.EOF
	}
	return err
}
