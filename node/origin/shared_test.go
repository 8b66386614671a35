package origin

import (
	"context"
	"errors"
	"net"
	"strings"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/ports"
)

func TestOnlyTheLeaderChangesObjects(t *testing.T) {
	place, err := objects.Open(objects.Config{URL: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	lost := fault.New("test", fault.Unavailable, "another origin leads")
	left := 3 // checks until another origin leads
	l := leaderOnlyStore{place, func(context.Context) error {
		if left--; left < 0 {
			return lost
		}
		return nil
	}}
	put := func(name string) error { return l.Put(t.Context(), name, strings.NewReader("x"), 1, nil) }
	if err := put("first"); err != nil {
		t.Error(err)
	}
	if err := put("late"); err == nil {
		t.Error("an object is acknowledged that the next leader may not have seen")
	}
	if err := put("never"); err == nil {
		t.Error("the former leader stores an object")
	}
	if err := l.Delete(t.Context(), "first"); err == nil {
		t.Error("the former leader deletes an object")
	}
	if _, err := place.Head(t.Context(), "first"); err != nil {
		t.Error(err)
	}
	if _, err := place.Head(t.Context(), "never"); fault.KindOf(err) != fault.NotFound {
		t.Errorf("an object of the former leader: %v", err)
	}
}

func TestOnlyANewOriginReplacesALeaderWithoutTheDatabase(t *testing.T) {
	self, other := model.Node{Name: "origin-1", Incarnation: 5}, model.Node{Name: "separate", Incarnation: 1}
	next := model.Node{Name: "origin-2", Incarnation: 7}
	var s independentOrigins
	for i, c := range []struct {
		leads   bool
		origins []model.Node
		want    bool
	}{
		{true, []model.Node{self, other}, false},
		{false, []model.Node{self, other}, false},
		{false, []model.Node{self}, false},
		{false, []model.Node{self, other, next}, true},
		{true, []model.Node{self, other}, false},
		{false, []model.Node{self, {Name: "separate", Incarnation: 2}}, true}, // it may have the same database by now
	} {
		if got := s.replaced(c.leads, c.origins, self.Name); got != c.want {
			t.Errorf("step %d: %v", i, got)
		}
	}
}

func TestOriginStandsByIfPostgreSQLFailsWhenItBeginsToLead(t *testing.T) {
	server := pgtest.Start(t)
	engine, err := postgres.Open(t.Context(), postgres.Config{URL: server.URL, Node: "origin-1", Log: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	defer engine.Close()
	if err := engine.Lead(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	s, failed := &shared{engine: engine}, errors.New("ffmpeg is missing")
	if err := s.orStandBy(t.Context(), nil); err != nil {
		t.Error(err)
	}
	if err := s.orStandBy(t.Context(), failed); !errors.Is(err, failed) || errors.Is(err, node.ErrChanged) {
		t.Errorf("with a database: %v", err)
	}
	server.Stop(t)
	if err := s.orStandBy(t.Context(), failed); !errors.Is(err, failed) || !errors.Is(err, node.ErrChanged) {
		t.Errorf("without the database: %v", err)
	}
}

func TestListenerThatWasKeptOpenCloses(t *testing.T) {
	addr := ports.Addr(t)
	var d listeners
	first, err := d.listen(addr)
	if err != nil {
		t.Fatal(err)
	}
	d.keepOpen()
	first.Close()
	waiting, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatalf("a connection between two listeners: %v", err)
	}
	defer waiting.Close()
	next, err := d.listen(addr)
	if err != nil || next.Addr().String() != first.Addr().String() {
		t.Fatalf("the next listener is %v (%v), want that of %v", next, err, first.Addr())
	}
	d.close() // PostgreSQL is lost while the origin starts in its new place
	again, err := net.Listen("tcp", first.Addr().String())
	if err != nil {
		t.Fatalf("the origin cannot stand by: %v", err)
	}
	again.Close()
}
