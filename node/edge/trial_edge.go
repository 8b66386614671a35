package edge

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"net/http"
	"sync"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"

	"github.com/streamgate/streamgate/actors/query/decide"
	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/chain/login"
	"github.com/streamgate/streamgate/edge/access/waiting"
	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/content/lease"
	"github.com/streamgate/streamgate/edge/content/metadata"
	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/internal/security/secret"
	"github.com/streamgate/streamgate/internal/security/ticket"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/node"
)

const (
	// trialNode is the name in the proofs and receipts of trial plays.
	trialNode model.NodeName = "trial"
	// trialCacheBytes has room for the built-in video many times over.
	trialCacheBytes = 1 << 20
	// trialCertificateLife exceeds that of any process.
	trialCertificateLife = 20 * 365 * 24 * time.Hour
)

// trialEdge is a second instance of what serves viewers: routes, sign-in, sessions, decisions, key leases and cache. Only
// what lies beyond the edge is simulated, by trialChain and trialOrigin.
//
// It has its own random keys and its own CA, so its logins, tickets and proofs open no real video, and those of viewers
// open nothing here. It stores nothing, and exports no metrics.
type trialEdge struct {
	handler http.Handler
	chain   *trialChain
	stop    func() // ends its goroutines, and waits for them
}

func startTrialEdge(c conf.Config, system *actor.ActorSystem, log *zap.Logger) (*trialEdge, error) {
	var services node.Parts
	parts, chain, err := buildTrialEdge(c, system, log, &services)
	if err != nil {
		return nil, err
	}
	handler, err := server.NewTrialHandler(parts)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	for _, s := range services.Services {
		running.Go(func() { _ = s.Run(ctx) }) // a failure shows in the plays
	}
	return &trialEdge{handler: handler, chain: chain, stop: func() { cancel(); running.Wait() }}, nil
}

func buildTrialEdge(c conf.Config, system *actor.ActorSystem, log *zap.Logger, services *node.Parts) (parts server.Parts, chain *trialChain, err error) {
	log = log.Named("trial").WithOptions(zap.WrapCore(func(c zapcore.Core) zapcore.Core { return atDebug{c} }))
	metrics := prometheus.NewRegistry()
	keys := func(string) *secret.Keys { return secret.Fixed([]byte(rand.Text() + rand.Text())[:32]) }
	domains := []string{server.TrialDomain}
	logins := login.NewPolicy(login.Config{Domains: domains})
	parse := func(raw json.RawMessage) (model.Gate, error) {
		return gate.Parse(raw, gate.Known{Chains: map[model.ChainID]uint64{trialChainID: 0}})
	}
	signer, cas, err := newTrialSigner()
	if err != nil {
		return parts, nil, err
	}
	sealer, err := ticket.New(keys("ticket"))
	if err != nil {
		return parts, nil, err
	}
	chain, origin := newTrialChain(signer), newTrialOrigin()
	videos := metadata.New(origin)
	segments, err := cache.New(cache.Config{MemoryBytes: trialCacheBytes}, origin, log, cache.NewMetrics(metrics))
	if err != nil {
		return parts, nil, err
	}
	services.AddService("cache", segments.Run)
	closings := &trialClosings{}
	// Only the observer's timeout applies, so that it can tell a slow answer from an error.
	cfg := session.Config{Node: trialNode, Gate: parse, TTL: 2 * passTTL, Linger: time.Second, MaxPerEdge: 2 * maxPlays,
		Patience: passTTL, Attempt: passTTL, OpenWithin: passTTL}
	sessions, err := session.New(cfg, system,
		session.Ports{Decider: decide.NewClient(decide.ClientConfig{Patience: passTTL}, chain, chain),
			Videos: publicVideos{videos: videos}, Views: chain, Signer: signer,
			Audit: unrecorded{}, Tickets: login.NewTickets(sealer, logins), Seats: unrecorded{}, Vouchers: unrecorded{}, Closings: closings, Hurry: func() {}},
		log, session.NewMetrics(metrics))
	if err != nil {
		return parts, nil, err
	}
	services.AddService("sessions", sessions.Run)
	closings.sessions, chain.changes = sessions, changeListener{Service: sessions, waiting: waiting.New()}
	parts = server.Parts{
		Sessions: &countedSessions{Service: sessions, videos: unrecorded{}}, Views: chain, Facts: videos, Blobs: segments, Prefetcher: unrecorded{},
		Keys: newContentKeys(services, lease.Config{Grace: c.Edge.OriginGrace, Heard: func(model.VideoID) time.Time { return time.Now() },
			SignIn: logins.SignIn, SignerOf: receipt.NewVerifier(func() *x509.CertPool { return cas }).Signer, Log: log}, origin, videos, sessions),
		Nonces: unrecorded{}, Vouchers: unrecorded{}, Gate: parse, Words: gate.Describe, Metrics: server.NewMetrics(metrics), Log: log,
	}
	err = addSignIn(&parts, keys, logins, 2*passTTL, domains, nil)
	return parts, chain, err
}

// newTrialSigner returns the signer of a watcher, and the throwaway CA that certifies it.
func newTrialSigner() (*receipt.Signer, *x509.CertPool, error) {
	ca, err := tlsutil.NewIssuer(string(trialNode), trialCertificateLife)
	if err != nil {
		return nil, nil, err
	}
	key, err := tlsutil.NewKey()
	if err != nil {
		return nil, nil, err
	}
	certPEM, err := ca.Node(key.Public(), trialNode, []model.Role{model.WatcherRole, model.EdgeRole}, trialCertificateLife)
	if err != nil {
		return nil, nil, err
	}
	keyPEM, err := tlsutil.KeyPEM(key)
	if err != nil {
		return nil, nil, err
	}
	cert, err := tls.X509KeyPair(certPEM, keyPEM)
	if err != nil {
		return nil, nil, err
	}
	cas := x509.NewCertPool()
	cas.AddCert(ca.Cert())
	signer, err := receipt.NewSigner(trialNode, func() *tls.Certificate { return &cert })
	return signer, cas, err
}

// atDebug logs every entry at the debug level. Observers report what fails in a play.
type atDebug struct{ zapcore.Core }

func (c atDebug) Enabled(zapcore.Level) bool { return c.Core.Enabled(zap.DebugLevel) }

func (c atDebug) With(fields []zap.Field) zapcore.Core { return atDebug{c.Core.With(fields)} }

func (c atDebug) Check(e zapcore.Entry, checked *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	e.Level = zap.DebugLevel
	return c.Core.Check(e, checked)
}
