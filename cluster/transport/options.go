package transport

import (
	"time"

	"github.com/asynkron/protoactor-go/remote"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/keepalive"

	"github.com/streamgate/streamgate/proto/codec"
)

const (
	// maxFrameMessages bounds the messages in a frame, and so its size.
	maxFrameMessages = 32
	// maxFrameBytes is more than the largest possible frame. The library drops larger ones without an
	// error.
	maxFrameBytes = maxFrameMessages*codec.MaxBodyBytes + 1<<20
	// queueSize is the initial size of a peer's queue. The library's default takes 16 MiB per peer.
	queueSize = 1024
	// connectTimeout is how long a new connection may take. The library sleeps 2 s after a failure, so
	// it is better to wait for a peer that is just starting.
	connectTimeout = 1500 * time.Millisecond
)

// With these values a dead connection is found in 3.3 s with data in flight and in 13 s without. TCP
// alone takes minutes.
const (
	pingEvery   = 10 * time.Second
	pingTimeout = 3 * time.Second
)

func remoteConfig(cfg Config, host string, port int, g guard) *remote.Config {
	c := remote.Configure(host, port,
		remote.WithEndpointWriterBatchSize(maxFrameMessages), remote.WithEndpointManagerBatchSize(maxFrameMessages),
		remote.WithEndpointWriterQueueSize(queueSize), remote.WithEndpointManagerQueueSize(queueSize),
		remote.WithAdvertisedHost(cfg.Advertise),
		remote.WithServerOptions(
			grpc.Creds(tuned{credentials.NewTLS(cfg.Certs.MemberServer())}),
			grpc.MaxRecvMsgSize(maxFrameBytes), grpc.MaxSendMsgSize(maxFrameBytes),
			grpc.KeepaliveParams(keepalive.ServerParameters{Time: pingEvery, Timeout: pingTimeout}),
			grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: pingEvery / 2, PermitWithoutStream: true}),
			grpc.ConnectionTimeout(connectTimeout*2),
			grpc.StreamInterceptor(g.stream), grpc.UnaryInterceptor(g.unary),
			// A node that changes its roles starts again in the same process. protoactor then replaces gRPC's
			// global logger, without a lock, and handlers use that logger as they end.
			grpc.WaitForHandlers(true),
		),
		// A second call would replace these options.
		remote.WithDialOptions(
			grpc.WithTransportCredentials(tuned{credentials.NewTLS(cfg.Certs.Client())}),
			grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: pingEvery, Timeout: pingTimeout, PermitWithoutStream: true}),
			grpc.WithConnectParams(grpc.ConnectParams{
				MinConnectTimeout: connectTimeout,
				Backoff:           backoff.Config{BaseDelay: 100 * time.Millisecond, Multiplier: 1.6, Jitter: 0.2, MaxDelay: time.Second},
			}),
			grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxFrameBytes), grpc.MaxCallSendMsgSize(maxFrameBytes)),
			grpc.WithStreamInterceptor(openStream),
		),
	)
	c.MaxRetryCount = 1
	return c
}
