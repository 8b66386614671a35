package node

import (
	"context"
	"errors"
	"slices"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func TestRoleThatWasNotBuiltIsRefused(t *testing.T) {
	built := []Role{{Name: model.EdgeRole}}
	if err := checkRoles([]model.Role{model.EdgeRole}, built); err != nil {
		t.Error(err)
	}
	if err := checkRoles([]model.Role{model.EdgeRole, model.OriginRole}, built); fault.KindOf(err) != fault.Unsupported {
		t.Errorf("origin on a build for edges: %v, want Unsupported", err)
	}
}

func TestNodeThatIsStoppedWhileStartingEndsWithoutAnError(t *testing.T) {
	c := conf.Config{Roles: []model.Role{model.OriginRole}}
	broken := errors.New("cannot isolate ffmpeg")
	for _, stopped := range []bool{false, true} {
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		take := func(context.Context, conf.Config, *zap.Logger) (bool, error) {
			if stopped {
				stop()
			}
			return false, broken
		}
		err := run(ctx, &reloader{running: c}, zap.NewNop(), "test", []Role{{Name: model.OriginRole, Take: take}})
		if stopped && err != nil || !stopped && !errors.Is(err, broken) {
			t.Errorf("stopped %v: %v", stopped, err)
		}
	}
}

func TestUnfinishedNodeGivesItsPortsBack(t *testing.T) {
	var p Parts
	var log []string
	p.OnStop("database", func() error { log = append(log, "database"); return nil })
	p.AddService("port", func(ctx context.Context) error { <-ctx.Done(); log = append(log, "port"); return nil })
	p.close(zap.NewNop())
	if want := []string{"port", "database"}; !slices.Equal(log, want) {
		t.Errorf("closed %v, want %v", log, want)
	}
}

func TestPartsStartInTheOrderInWhichTheyWereAdded(t *testing.T) {
	var base, role Parts
	base.OnStop("db", func() error { return errors.New("") })
	base.AddService("members", nil)
	role.AddService("server", nil)
	role.Viewers = &Viewers{}
	base.Add(role)
	base.Add(Parts{})
	var names []string
	for _, s := range base.Services {
		names = append(names, s.Name)
	}
	if want := []string{"db", "members", "server"}; !slices.Equal(names, want) || base.Viewers == nil {
		t.Errorf("services %v, want %v; viewers %v", names, want, base.Viewers)
	}
}
