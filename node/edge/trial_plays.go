package edge

import (
	"context"
	"crypto/rand"
	"net/http"
	"sync"
	"time"

	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/trialvideo"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// maxPlays limits the plays that have begun and have neither ended nor expired. An observer has a few at a time.
	maxPlays = 1024
	// passTTL exceeds a play in which every answer is slow.
	passTTL = time.Minute
	// maxPlayRequests limits the observers' concurrent requests. None of them waits for anything.
	maxPlayRequests = 64
)

// trialPlays lets the cluster's observers play the built-in video at this edge. It implements edge/server.TrialPlays.
// Safe for concurrent use.
type trialPlays struct {
	conf conf.Config
	kit  kit.Kit
	log  *zap.Logger

	mu     sync.Mutex // guards the rest
	edge   *trialEdge // nil until the first play, so that it does not delay the node's start
	passes map[string]trialPass
}

// trialPass is one play.
type trialPass struct {
	wallet  model.Wallet
	expires time.Time
}

func newTrialPlays(c conf.Config, k kit.Kit, log *zap.Logger) *trialPlays {
	return &trialPlays{conf: c, kit: k, log: log, passes: map[string]trialPass{}}
}

// Handler returns the handler for the requests of a play, nil if no play has this pass.
func (t *trialPlays) Handler(pass string) http.Handler {
	t.mu.Lock()
	defer t.mu.Unlock()
	if p, ok := t.passes[pass]; !ok || time.Now().After(p.expires) {
		return nil
	}
	return t.edge.handler
}

// run answers observers until ctx ends. Addr is that of the port for viewers.
func (t *trialPlays) run(ctx context.Context, addr string) error {
	defer t.close()
	return kit.Serve(ctx, t.kit, trialvideo.Actor, maxPlayRequests, func(ctx context.Context, r *ask.Request) {
		const op = "node/edge.trialPlays"
		if !r.From.Has(model.OriginRole, model.DNSRole, model.EdgeRole) {
			r.Forbid(op)
			return
		}
		switch answer, err := t.answer(r.Context(ctx), r.Message, addr); {
		case err != nil:
			r.Fail(fault.Wrap(op, err))
		case answer == nil:
			r.Refuse(op)
		default:
			r.Answer(answer)
		}
	})
}

// close ends all plays. No request may be answered from then on.
func (t *trialPlays) close() {
	t.mu.Lock()
	clear(t.passes)
	edge := t.edge
	t.mu.Unlock()
	if edge != nil {
		edge.stop()
	}
}

// answer returns nil for an unknown request.
func (t *trialPlays) answer(ctx context.Context, m proto.Message, addr string) (proto.Message, error) {
	const op = "node/edge.answer"
	t.mu.Lock()
	defer t.mu.Unlock()
	switch m := m.(type) {
	case *v1.BeginPlayRequest:
		if n := len(m.GetWallet()); n != len(model.Wallet{}) {
			return nil, fault.New(op, fault.Invalid, "wallet has %d bytes, want %d", n, len(model.Wallet{}))
		}
		pass, err := t.begin(ctx, model.Wallet(m.GetWallet()), time.Now())
		reply := &v1.BeginPlayReply{Pass: pass, ListenAddr: addr}
		if t.conf.Edge.ProxyProtocol {
			for _, network := range t.conf.Edge.TrustedProxies.Networks() {
				reply.ProxyNetworks = append(reply.ProxyNetworks, network.String())
			}
		}
		return reply, err
	case *v1.TakePlayTokenRequest:
		p, ok := t.passes[m.GetPass()]
		if !ok {
			return nil, fault.New(op, fault.NotFound, "no trial play has this pass: it has expired, or the edge has restarted")
		}
		t.edge.chain.burn(ctx, p.wallet)
		return &v1.TakePlayTokenReply{}, nil
	case *v1.EndPlayRequest:
		t.end(ctx, m.GetPass())
		return &v1.EndPlayReply{}, nil
	}
	return nil, nil
}

// begin gives a wallet a token, and returns the pass of its play. The caller holds t.mu.
func (t *trialPlays) begin(ctx context.Context, w model.Wallet, now time.Time) (pass string, err error) {
	const op = "node/edge.begin"
	for pass, p := range t.passes {
		// The token outlives the pass, so that a slow play is not refused as one without the right.
		if now.After(p.expires.Add(passTTL)) || now.After(p.expires) && len(t.passes) >= maxPlays {
			t.end(ctx, pass)
		}
	}
	if len(t.passes) >= maxPlays {
		return "", fault.New(op, fault.TooMany, "this edge has %d trial plays under way: try again in %v", maxPlays, passTTL)
	}
	if t.edge == nil {
		if t.edge, err = startTrialEdge(t.conf, t.kit.System, t.log); err != nil {
			return "", fault.Wrap(op, err)
		}
	}
	pass = rand.Text()
	t.passes[pass] = trialPass{wallet: w, expires: now.Add(passTTL)}
	t.edge.chain.mint(ctx, w)
	return pass, nil
}

// end forgets a play, if there is one. The caller holds t.mu.
func (t *trialPlays) end(ctx context.Context, pass string) {
	if p, ok := t.passes[pass]; ok {
		delete(t.passes, pass)
		t.edge.chain.burn(ctx, p.wallet)
	}
}
