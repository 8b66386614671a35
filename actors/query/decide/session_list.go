package decide

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// maxListed bounds the sessions in an edge's answer.
	maxListed = 1000
	// maxLists bounds the lists that an edge makes at a time.
	maxLists = 8
	// listTimeout bounds the question to all edges.
	listTimeout = 2 * time.Second
)

// Session is a session as its edge lists it.
type Session struct {
	model.SessionInfo
	Wallet model.Wallet
}

// Lister lists up to limit sessions of this edge. It may be called concurrently.
type Lister interface {
	SessionsOf(ctx context.Context, video model.VideoID, limit int) ([]Session, error)
}

// ListService lists an edge's sessions for origins.
type ListService struct {
	kit    kit.Kit
	lister Lister
}

// NewListService makes a ListService, which answers while Run is running.
func NewListService(k kit.Kit, l Lister) *ListService { return &ListService{kit: k, lister: l} }

// Run answers until ctx ends.
func (s *ListService) Run(ctx context.Context) error {
	return kit.ServeOne(ctx, s.kit, kit.Sessions, maxLists, model.OriginRole, s.answer)
}

func (s *ListService) answer(ctx context.Context, m *v1.SessionListRequest) (*v1.SessionListReply, error) {
	limit := int(min(cmp.Or(m.GetLimit(), maxListed), maxListed))
	ctx, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()
	list, err := s.lister.SessionsOf(ctx, model.VideoID(m.GetVideo()), limit+1)
	if err != nil {
		return nil, err
	}
	reply := &v1.SessionListReply{Truncated: len(list) > limit}
	for _, x := range list[:min(len(list), limit)] {
		reply.Sessions = append(reply.Sessions, &v1.SessionSummary{
			Session: string(x.Session), Video: string(x.Video), State: string(x.State), Reason: x.Reason,
			Wallet: x.Wallet[:], Block: x.Block, ExpiresAtMillis: x.ExpiresAt.UnixMilli(),
		})
	}
	return reply, nil
}

// Listing holds the sessions of all edges.
type Listing struct {
	Sessions  []Session        // by edge, then session
	Missing   []model.NodeName // edges that did not answer
	Truncated []model.NodeName // edges that have more sessions than they listed
}

// Sessions asks every edge in the view for up to limit sessions of a video. It never fails:
// Listing names the edges that did not answer.
func Sessions(ctx context.Context, a Asker, v Viewer, video model.VideoID, limit int) Listing {
	ctx, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()
	var out Listing
	var mu sync.Mutex // guards out
	var wg sync.WaitGroup
	for _, n := range v.View().With(model.EdgeRole) {
		wg.Go(func() {
			list, truncated, err := sessionsOn(ctx, a, n, video, limit)
			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				out.Missing = append(out.Missing, n.Name)
				return
			}
			if truncated {
				out.Truncated = append(out.Truncated, n.Name)
			}
			out.Sessions = append(out.Sessions, list...)
		})
	}
	wg.Wait()
	slices.SortFunc(out.Sessions, func(x, y Session) int {
		return cmp.Or(strings.Compare(string(x.Node), string(y.Node)), strings.Compare(string(x.Session), string(y.Session)))
	})
	slices.Sort(out.Missing)
	slices.Sort(out.Truncated)
	return out
}

func sessionsOn(ctx context.Context, a Asker, n model.Node, video model.VideoID, limit int) ([]Session, bool, error) {
	const op = "actors/query/decide.Sessions"
	m, err := ask.Typed[*v1.SessionListReply](ctx, a, n, kit.Sessions, &v1.SessionListRequest{Video: string(video), Limit: uint32(max(limit, 0))})
	if err != nil {
		return nil, false, fault.Wrap(op, err)
	}
	var out []Session
	for _, x := range m.GetSessions() {
		wallet, err := codec.AddressOf(x.GetWallet())
		if err != nil {
			return nil, false, fault.Wrap(op, err)
		}
		out = append(out, Session{Wallet: wallet, SessionInfo: model.SessionInfo{
			Session: model.SessionID(x.GetSession()), Video: model.VideoID(x.GetVideo()), State: model.SessionState(x.GetState()),
			Reason: x.GetReason(), Node: n.Name, Block: x.GetBlock(), ExpiresAt: time.UnixMilli(x.GetExpiresAtMillis()),
		}})
	}
	return out, m.GetTruncated(), nil
}
