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

// outgoingStream ends without an error if this node has closed it. After an error, the library closes whichever
// stream leads to the peer by then. That is the successor of a closed one, whose error would close the next, and so on.
type outgoingStream struct {
	grpc.ClientStream
	closed atomic.Bool
	broken atomic.Bool // the library closes such a stream, but replaces it only after an error from RecvMsg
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
