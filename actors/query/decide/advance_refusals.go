package decide

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"slices"
	"sync"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// Advance refusals save a round trip when a token is sold. The watcher remembers what edges asked
// recently. When it reports a change of ownership, it decides again for the wallets that lost
// tokens, and pushes the refusals as soon as it has them. An edge takes such a refusal as the answer
// to its question, whether that is still to be sent or under way.

const (
	// maxRecentWallets bounds the wallets whose questions a watcher remembers, and
	// maxRecentPerWallet, maxAskers and maxRecentGateBytes what it remembers of each: 64 MB in
	// total, a few MB with ordinary gates.
	maxRecentWallets   = 16_384
	maxRecentPerWallet = 4
	maxAskers          = 64
	maxRecentGateBytes = 1 << 10
	// maxRecentHolders bounds the other wallets for which a question is remembered.
	maxRecentHolders = 8
	// maxLosers bounds the wallets for which one batch of changes is decided in advance.
	maxLosers = 256
	// advanceRefusalTimeout bounds the advance decisions about one batch, which take one round trip to the provider.
	// Sessions have suspended themselves by then.
	advanceRefusalTimeout = 500 * time.Millisecond
	// maxAdvanceDecisions bounds the advance decisions under way.
	maxAdvanceDecisions = 16
	// maxRefusals bounds the refusals of one push, and maxKeptRefusals those that an edge keeps.
	maxRefusals     = maxLosers * maxRecentPerWallet
	maxKeptRefusals = 4096
)

// recentQuestions holds the questions that a watcher answered last. Safe for concurrent use.
type recentQuestions struct {
	mu      sync.Mutex                          // held while a list is replaced
	byLoser *lru.Cache[loser, []recentQuestion] // the lists are read-only
}

// loser is a wallet or a token whose changes may end a right. The events that end a rental or a
// subscription name only the token.
type loser struct {
	wallet model.Wallet
	token  model.TokenRef
}

// recentQuestion is a question in its plain form, and the edges that asked it: they have sessions
// that depend on the answer.
type recentQuestion struct {
	question *v1.DecideRequest // nil if the gate is too large to keep; the askers are still affected
	askers   []model.NodeName
}

func newRecentQuestions() *recentQuestions {
	by, _ := lru.New[loser, []recentQuestion](maxRecentWallets) // only fails for sizes below 1
	return &recentQuestions{byLoser: by}
}

// plain returns a question without the fields that differ each time it is asked.
func plain(m *v1.DecideRequest) *v1.DecideRequest {
	m = proto.CloneOf(m)
	m.MinBlocks, m.PatienceMillis = nil, 0
	return m
}

// remember notes an answered question and the edge that asked it: for its wallet, for the vaults and
// accounts that a right rests on, and for its rental or subscription.
func (r *recentQuestions) remember(m *v1.DecideRequest, v model.Verdict, edge model.NodeName) {
	wallet, err := codec.AddressOf(m.GetWallet())
	if err != nil {
		return
	}
	var question *v1.DecideRequest
	if len(m.GetGateJson()) <= maxRecentGateBytes {
		question = plain(m)
	}
	r.rememberFor(loser{wallet: wallet}, question, edge)
	if !v.Holder.IsZero() {
		r.rememberFor(loser{wallet: v.Holder}, question, edge)
	}
	if !v.Allowed {
		return
	}
	for _, h := range v.Holders[:min(len(v.Holders), maxRecentHolders)] {
		r.rememberFor(loser{wallet: h}, question, edge)
	}
	for _, t := range v.Tokens {
		if slices.Contains(v.Watch, t) {
			r.rememberFor(loser{token: t}, question, edge)
		}
	}
}

// rememberFor notes that the changes of a wallet or token may change the answer to a question.
func (r *recentQuestions) rememberFor(l loser, question *v1.DecideRequest, edge model.NodeName) {
	newest := recentQuestion{question: question, askers: []model.NodeName{edge}}
	r.mu.Lock()
	defer r.mu.Unlock()
	before, _ := r.byLoser.Get(l)
	at := slices.IndexFunc(before, func(o recentQuestion) bool { return proto.Equal(o.question, newest.question) })
	if at >= 0 {
		if slices.Contains(before[at].askers, edge) {
			return
		}
		newest.askers = append(newest.askers, before[at].askers...)
		newest.askers = newest.askers[:min(len(newest.askers), maxAskers)]
		before = slices.Delete(slices.Clone(before), at, at+1)
	}
	all := append([]recentQuestion{newest}, before...)
	r.byLoser.Add(l, all[:min(len(all), maxRecentPerWallet)])
}

// Affected returns the edges that recently asked about the wallets that lose tokens by these changes.
// It does not block.
func (s *Service) Affected(changes []model.OwnershipChange) (edges []model.NodeName) {
	for _, q := range s.recent.about(changes) {
		edges = append(edges, q.askers...)
	}
	slices.Sort(edges)
	return slices.Compact(edges)
}

// about returns the questions that these changes may give another answer: those about senders, about
// receivers of transfers that a reorg undid, and about the tokens.
func (r *recentQuestions) about(changes []model.OwnershipChange) (all []recentQuestion) {
	found := map[loser]bool{{}: true} // the zero address mints
	for _, c := range changes {
		wallet := c.From
		if c.Undone {
			wallet = c.To
		}
		for _, l := range []loser{{wallet: wallet}, {token: c.Token}} {
			if list, ok := r.byLoser.Get(l); ok && !found[l] && len(found) <= maxLosers {
				found[l], all = true, append(all, list...)
			}
		}
	}
	return all
}

// RefuseInAdvance decides again for the wallets that lose tokens by these changes of a chain, if
// edges asked about them recently, and returns the refusals. It skips what it cannot decide within
// half a second.
func (s *Service) RefuseInAdvance(ctx context.Context, changes []model.OwnershipChange) []*v1.Foretold {
	ctx, cancel := context.WithTimeout(ctx, advanceRefusalTimeout)
	defer cancel()
	newest, all := newestBlock(changes), s.recent.about(changes)
	out := make([]*v1.Foretold, len(all))
	var group errgroup.Group
	group.SetLimit(maxAdvanceDecisions)
	started := map[string]bool{}
	for i, q := range all {
		key := digest(q.question)
		if q.question == nil || started[string(key)] {
			continue
		}
		started[string(key)] = true
		group.Go(func() error {
			m := proto.CloneOf(q.question)
			m.MinBlocks = []*v1.BlockRef{codec.BlockRef(newest)}
			if v, err := s.decide(ctx, m); err == nil && isRefusal(v) {
				out[i] = &v1.Foretold{Question: key, Reply: codec.Verdict(v)}
			}
			return nil
		})
	}
	_ = group.Wait() // never fails
	return slices.DeleteFunc(out, func(f *v1.Foretold) bool { return f == nil })
}

func newestBlock(changes []model.OwnershipChange) (newest model.BlockRef) {
	for _, c := range changes {
		if c.Block.Number >= newest.Number {
			newest = c.Block
		}
	}
	return newest
}

// isRefusal reports whether a verdict is a definite no. Other verdicts are not sent in advance,
// because only the answer to a session's newest question may grant.
func isRefusal(v model.Verdict) bool { return !v.Allowed && !v.Pending && len(v.Blocks) > 0 }

// digest identifies a plain question. If two releases encode it differently, the edge does not
// recognise the refusal and asks.
func digest(m *v1.DecideRequest) []byte {
	b, err := proto.MarshalOptions{Deterministic: true}.Marshal(m)
	if err != nil {
		return nil
	}
	sum := sha256.Sum256(b)
	return sum[:]
}

// advanceRefusals holds the refusals that an edge has received, by the digest of their question.
// Safe for concurrent use.
type advanceRefusals struct {
	byQuestion *lru.Cache[string, model.Verdict]

	mu      sync.Mutex                        // guards waiting; held while byQuestion grows
	waiting map[string]map[*openQuestion]bool // by digest
}

// openQuestion is a question under way, which a refusal can answer.
type openQuestion struct {
	atLeast []model.BlockRef
	refusal *model.Verdict // guarded by advanceRefusals.mu
	cancel  context.CancelFunc
}

// offer answers the question with a refusal, if that is based on the question's blocks.
func (q *openQuestion) offer(v model.Verdict) {
	if isBasedOnAll(v, q.atLeast) {
		q.refusal = &v
		q.cancel()
	}
}

// await calls cancel as soon as a refusal answers the question. The caller must call done, which returns
// that refusal, or nil.
func (r *advanceRefusals) await(m *v1.DecideRequest, atLeast []model.BlockRef, cancel context.CancelFunc) (done func() *model.Verdict) {
	key := string(digest(&v1.DecideRequest{GateJson: m.GetGateJson(), Wallet: m.GetWallet()}))
	q := &openQuestion{atLeast: atLeast, cancel: cancel}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.waiting[key] == nil {
		r.waiting[key] = map[*openQuestion]bool{}
	}
	r.waiting[key][q] = true
	if v, ok := r.byQuestion.Get(key); ok {
		q.offer(v)
	}
	return func() *model.Verdict {
		r.mu.Lock()
		defer r.mu.Unlock()
		if delete(r.waiting[key], q); len(r.waiting[key]) == 0 {
			delete(r.waiting, key)
		}
		return q.refusal
	}
}

func (r *advanceRefusals) add(key string, v model.Verdict) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.byQuestion.Add(key, v)
	for q := range r.waiting[key] {
		q.offer(v)
	}
}

func newAdvanceRefusals() *advanceRefusals {
	by, _ := lru.New[string, model.Verdict](maxKeptRefusals) // only fails for sizes below 1
	return &advanceRefusals{byQuestion: by, waiting: map[string]map[*openQuestion]bool{}}
}

// TakeRefusals takes the refusals that a watcher pushed. They also answer questions under way. Call it
// only for authenticated watchers. It does not block.
func (c *Client) TakeRefusals(list []*v1.Foretold) error {
	const op = "actors/query/decide.TakeRefusals"
	if len(list) > maxRefusals {
		return fault.New(op, fault.TooLarge, "%d refusals, limit %d", len(list), maxRefusals)
	}
	for _, f := range list {
		if len(f.GetQuestion()) != sha256.Size {
			return fault.New(op, fault.Invalid, "question digest has %d bytes, want %d", len(f.GetQuestion()), sha256.Size)
		}
		v, err := codec.VerdictOf(f.GetReply())
		if err != nil {
			return fault.Wrap(op, err)
		}
		if isRefusal(v) {
			c.refusals.add(string(f.GetQuestion()), v)
		}
	}
	return nil
}

// AdvanceRefusal returns the refusal that a watcher sent in advance for this question, if it is
// based on exactly the blocks that the question names. It does not block.
func (c *Client) AdvanceRefusal(gate json.RawMessage, wallet model.Wallet, atLeast []model.BlockRef) (model.Verdict, bool) {
	if c.refusals.byQuestion.Len() == 0 || len(atLeast) == 0 {
		return model.Verdict{}, false
	}
	v, ok := c.refusals.byQuestion.Get(string(digest(&v1.DecideRequest{GateJson: gate, Wallet: wallet[:]})))
	return v, ok && isBasedOnAll(v, atLeast)
}

func isBasedOnAll(v model.Verdict, blocks []model.BlockRef) bool {
	return len(blocks) > 0 && !slices.ContainsFunc(blocks, func(b model.BlockRef) bool { return !isBasedOn(v, b) })
}

func isBasedOn(v model.Verdict, block model.BlockRef) bool {
	return slices.ContainsFunc(v.Blocks, func(b model.BlockRef) bool {
		return b.Chain == block.Chain && b.Number == block.Number && b.Hash == block.Hash
	})
}
