package trialplay

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// Timeout is how long a request may take. A slower one is cancelled, and counts as failed.
const Timeout = 2 * time.Second

// Asker reaches the nodes of the cluster; an *ask.Asker is one.
type Asker interface {
	Ask(ctx context.Context, node model.Node, name string, m proto.Message) (proto.Message, error)
	Tell(ctx context.Context, node model.Node, name string, m proto.Message) error
	Members() ask.Members
}

// Player tries nodes, including its own. It keeps nothing between calls. Safe for concurrent use.
type Player struct {
	asker   Asker
	timeout time.Duration
	// longestPause is the longest time between two requests that wait for a cut-off.
	longestPause time.Duration
}

// New makes a Player. Edges accept it on an origin, a DNS server or an edge.
func New(a Asker) *Player {
	return &Player{asker: a, timeout: Timeout, longestPause: 100 * time.Millisecond}
}

// WithPatience returns a Player with another timeout, and another longest pause between the requests that wait for a
// cut-off.
func (p *Player) WithPatience(timeout, longestPause time.Duration) *Player {
	return &Player{asker: p.asker, timeout: timeout, longestPause: longestPause}
}

// Play plays the video at an edge over HTTP/2 and, if the edge offers it, at the same time over HTTP/3. Each play opens
// its own connection, as a new viewer does. A request that ctx interrupts is not reported.
func (p *Player) Play(ctx context.Context, target model.Node) []model.TrialRequest {
	protocols := []protocol{http2, http3}
	if target.NoHTTP3 {
		protocols = protocols[:1]
	}
	results := make([][]model.TrialRequest, len(protocols))
	var playing sync.WaitGroup
	for i, over := range protocols {
		playing.Go(func() {
			v := viewer{record: record{ctx: ctx, timeout: p.timeout}, player: p, target: target, over: over}
			v.play()
			results[i] = v.requests
		})
	}
	playing.Wait()
	return slices.Concat(results...)
}

// Decide asks a watcher about an allow list, which needs no chain: for a wallet that is on it, and for one that is not.
func (p *Player) Decide(ctx context.Context, target model.Node) []model.TrialRequest {
	listed, stranger := model.Wallet{19: 1}, model.Wallet{19: 2}
	gate := fmt.Appendf(nil, `{"allow":[%q]}`, listed)
	r := record{ctx: ctx, timeout: p.timeout}
	for _, w := range []model.Wallet{listed, stranger} {
		r.try("decide", "", "decision of a gate", func(ctx context.Context) error {
			reply, err := ask.Typed[*v1.DecideReply](ctx, p.asker, target, kit.Decide,
				&v1.DecideRequest{GateJson: gate, Wallet: w[:], PatienceMillis: uint32(p.timeout.Milliseconds())})
			if err != nil {
				return err
			}
			v, err := codec.VerdictOf(reply)
			switch {
			case err != nil:
				return err
			case v.Allowed && w != listed:
				return admittedStranger
			case !v.Allowed && w == listed:
				return refusedHolder
			}
			return nil
		})
	}
	return r.requests
}
