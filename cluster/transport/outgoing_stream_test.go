package transport

import (
	"errors"
	"io"
	"net"
	"testing"

	"github.com/asynkron/protoactor-go/remote"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
)

func TestOnlyALostStreamEndsWithAnError(t *testing.T) {
	tests := []struct {
		name string
		end  func(*grpc.Server, *grpc.ClientConn, remote.Remoting_ReceiveClient)
		lost bool
	}{
		{"closed by this node", func(_ *grpc.Server, conn *grpc.ClientConn, s remote.Remoting_ReceiveClient) {
			_, _ = s.CloseSend(), conn.Close()
		}, false},
		{"the peer ends", func(peer *grpc.Server, _ *grpc.ClientConn, _ remote.Remoting_ReceiveClient) { peer.Stop() }, true},
		{"closed after a failed message", func(peer *grpc.Server, conn *grpc.ClientConn, s remote.Remoting_ReceiveClient) {
			peer.Stop()
			_, _ = s.Header() // returns when the stream has ended
			_, _, _ = s.Send(&remote.RemoteMessage{}), s.CloseSend(), conn.Close()
		}, true},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			listener, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			opened := make(chan struct{})
			peer := grpc.NewServer(grpc.UnknownServiceHandler(func(_ any, s grpc.ServerStream) error {
				close(opened)
				<-s.Context().Done()
				return s.Context().Err()
			}))
			go func() { _ = peer.Serve(listener) }() // until Stop
			defer peer.Stop()
			conn, err := grpc.NewClient("passthrough:///"+listener.Addr().String(), grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithStreamInterceptor(openStream))
			if err != nil {
				t.Fatal(err)
			}
			defer conn.Close()
			stream, err := remote.NewRemotingClient(conn).Receive(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			<-opened
			tt.end(peer, conn, stream)
			if _, err := stream.Recv(); err == nil || errors.Is(err, io.EOF) == tt.lost {
				t.Errorf("the stream ended with %v; lost: %v", err, tt.lost)
			}
		})
	}
}
