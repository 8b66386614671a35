// Package transport carries messages between the actors of different nodes: protoactor's remote over
// mutual TLS 1.3.
//
// It guarantees that only nodes of the cluster connect, that a receiver knows the sender of a message
// from its certificate (PeerOf), and that no message, whatever it contains, stops this process.
// Delivery is at most once, and the queue to a peer is unbounded. So senders of many messages must
// limit themselves, as cluster/fanout does, and senders that need an answer must use a deadline, as
// cluster/ask does.
//
// # Limits
//
// A dead connection closes after 3.3 s with data in flight, after 13 s without, and at once when the node leaves the
// view. A message is at most 512 KiB (else too-large), with 32 in a frame. Messages that a node may not send are
// dropped, and the connection stays open.
package transport

import (
	"context"
	"fmt"
	"net"
	"strconv"
	"strings"
	"sync"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/asynkron/protoactor-go/remote"
	cmap "github.com/orcaman/concurrent-map"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// Config configures a node's transport.
type Config struct {
	Bind string // host:port to listen on; port 0 takes a free one
	// Advertise is the host:port that others dial; empty for the bound address.
	Advertise string
	Certs     *tlsutil.Certs // not run by Transport
}

// Transport is a node's actor system and its connections to other nodes.
type Transport struct {
	system *actor.ActorSystem
	remote *remote.Remote
	certs  *tlsutil.Certs
	log    *zap.Logger
}

// useSingleShard makes protoactor's process registry use 1,024 maps, each with a lock, instead of
// 32,768. Each map that was ever used keeps room for eight entries, which would add up to 12 MB instead
// of 3 MB and dominate the memory of the first sessions. Nothing else in the process uses these maps,
// and no actor system is running yet.
var useSingleShard = sync.OnceFunc(func() { cmap.SHARD_COUNT = 1 })

// Start binds the port and starts the actor system. Run ends both.
func Start(cfg Config, log *zap.Logger, m *Metrics) (t *Transport, err error) {
	const op = "cluster/transport.Start"
	host, p, err := net.SplitHostPort(cfg.Bind)
	if err != nil {
		return nil, fault.At(op, fault.Invalid, "bind", "actor address %q: %w", cfg.Bind, err)
	}
	port, err := strconv.ParseUint(p, 10, 16)
	if err != nil {
		return nil, fault.At(op, fault.Invalid, "bind", "actor address %q: %w", cfg.Bind, err)
	}
	if strings.Contains(host, ":") {
		host = "[" + host + "]" // the library appends ":" and the port
	}
	if cfg.Certs == nil {
		return nil, fault.At(op, fault.Invalid, "tls", "node certificate is missing")
	}
	log = log.Named("transport")
	useSingleShard()
	system := actor.NewActorSystem(actor.WithLoggerFactory(logger(log)))
	t = &Transport{system: system, certs: cfg.Certs, log: log}
	t.remote = remote.NewRemote(system, remoteConfig(cfg, host, int(port), guard{system.Address, m, log}))
	// The library panics if the port is in use.
	defer func() {
		if r := recover(); r != nil {
			t, err = nil, fault.As(op, fault.Unavailable, fmt.Errorf("%v", r))
		}
	}()
	t.remote.Start()
	log.Info("actor transport started", zap.String("address", t.Address()))
	return t, nil
}

// System returns the node's actor system. Use actors/kit to spawn actors.
func (t *Transport) System() *actor.ActorSystem { return t.system }

// Address returns the host:port under which other nodes reach this one's actors.
func (t *Transport) Address() string { return t.system.Address() }

// Run resets connections when nodes leave, return or renew their certificates, until ctx ends.
// Then it closes the port and the incoming connections; outgoing ones last until the peer or this
// process ends. Everything that uses the actor system must have ended before.
func (t *Transport) Run(ctx context.Context, m Members) error {
	t.resetLinks(ctx, m)
	// Do not stop gracefully: the library has a data race there. Senders that need delivery wait
	// for an answer anyway.
	t.remote.Shutdown(false)
	t.system.Shutdown()
	return nil
}
