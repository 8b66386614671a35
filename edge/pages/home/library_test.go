package home_test

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/edge/pages/home"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const lessonGate = `{"any":[]}`

var coursePass = model.TokenRef{Chain: 1, Contract: model.Address{1}}

// school is the origin "a" with one pass and its lesson, an origin "b" without passes, and watchers that admit everybody.
type school struct {
	originErr, watcherErr error
	unread                string // the watchers cannot read the gates that contain it
	loads                 atomic.Int32
}

func (s *school) Origins() []model.Node { return []model.Node{{Name: "a"}, {Name: "b"}} }

func (s *school) Away() model.NodeName { return "" }

func (s *school) ManagedPasses(_ context.Context, o model.Node) (*model.ManagedPasses, error) {
	if o.Name == "b" {
		return &model.ManagedPasses{}, nil
	}
	s.loads.Add(1)
	return &model.ManagedPasses{Passes: []model.ManagedPass{{Ref: coursePass, Name: "Course"}}}, s.originErr
}

func (s *school) PassVideos(context.Context, model.Node, model.TokenRef) (*model.PassVideos, error) {
	s.loads.Add(1)
	return &model.PassVideos{Videos: make([]model.PassVideo, 1), Gates: []json.RawMessage{json.RawMessage(lessonGate)}}, nil
}

func (*school) Membership(context.Context, model.Node, model.MembershipQuery) (*model.Membership, error) {
	return nil, errors.New("no pass of the school is a membership")
}

func (s *school) DecideGates(_ context.Context, gates []json.RawMessage, _ model.Wallet) ([]model.GateAnswer, error) {
	if s.watcherErr != nil {
		return nil, s.watcherErr
	}
	out := make([]model.GateAnswer, len(gates))
	for i, g := range gates {
		if s.unread == "" || !strings.Contains(string(g), s.unread) {
			out[i] = model.GateAnswer{Known: true, Admits: true, Through: []model.TokenRef{coursePass}}
		}
	}
	return out, nil
}

func TestLibraryShowsOnlyWhatItCouldRead(t *testing.T) {
	for name, c := range map[string]struct {
		school          *school
		passes, courses int
		partial         bool
	}{
		"all answer":                {&school{}, 1, 1, false},
		"the origin is down":        {&school{originErr: fault.New("test", fault.Unavailable, "down")}, 0, 0, true},
		"the holdings are unknown":  {&school{unread: "erc721"}, 0, 0, true},
		"the gate is unknown":       {&school{unread: lessonGate}, 1, 0, true},
		"only the end date is lost": {&school{unread: "erc5643"}, 1, 1, false},
	} {
		got, err := home.NewLibrary(c.school, c.school, c.school).Of(t.Context(), model.Wallet{})
		if err != nil || len(got.Passes) != c.passes || len(got.Courses) != c.courses || got.Partial != c.partial {
			t.Errorf("%s: %+v, %v; want %d passes, %d courses, partial %t", name, got, err, c.passes, c.courses, c.partial)
		}
	}
}

func TestLibraryCachesTheCatalogButNoDecision(t *testing.T) {
	s := &school{}
	library := home.NewLibrary(s, s, s)
	for i := range byte(20) {
		if got, err := library.Of(t.Context(), model.Wallet{i}); err != nil || len(got.Courses) != 1 {
			t.Fatalf("viewer %d: %+v, %v", i, got, err)
		}
	}
	if n := s.loads.Load(); n != 2 {
		t.Errorf("20 viewers caused %d requests to the origin, want 2", n)
	}
	s.watcherErr = fault.New("test", fault.Stale, "no watcher")
	if got, err := library.Of(t.Context(), model.Wallet{}); fault.KindOf(err) != fault.Stale || len(got.Courses) != 0 {
		t.Errorf("without a watcher: %+v, %v; want no course, and Stale", got, err)
	}
}
