package storefront

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// cluster has two origins. One without a storefront does not respond.
type cluster struct {
	fronts sync.Map // *model.Storefront by origin
	told   int
}

func (*cluster) Origins() []model.Node { return []model.Node{{Name: "a"}, {Name: "b"}} }

func (c *cluster) Storefront(_ context.Context, o model.Node, known time.Time) (*model.Storefront, error) {
	stored, _ := c.fronts.Load(o.Name)
	front, _ := stored.(*model.Storefront)
	switch {
	case front == nil:
		return nil, fault.New("test", fault.Unavailable, "no answer")
	case front.UpdatedAt.Equal(known):
		return &model.Storefront{UpdatedAt: known, Footer: front.Footer}, nil
	}
	return front, nil
}

func (c *cluster) TellBrand(context.Context, model.Node, brand.Brand, []byte) error {
	c.told++
	return nil
}

func TestPagesFollowTheLatestStorefront(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, shown := &cluster{}, make(chan string, 10)
		f := New(c, c, zap.NewNop())
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		go func() {
			_ = f.Run(ctx, Pages{Show: func(s model.Storefront) error { shown <- s.Name; return nil }})
		}()
		at := func(name string, second int64) *model.Storefront {
			return &model.Storefront{Name: name, UpdatedAt: time.Unix(second, 0)}
		}
		name := ""
		for _, step := range []struct {
			what   string
			origin model.NodeName
			front  *model.Storefront
			want   string
		}{
			{"one origin responds", "a", at("Yard", 20), "Yard"},
			{"another has an older one", "b", at("Old", 10), "Yard"},
			{"the first goes away", "a", nil, "Yard"},
			{"the other gets a newer one", "b", at("Dock", 30), "Dock"},
			{"its backup is restored", "b", at("Old", 10), "Old"},
		} {
			c.fronts.Store(step.origin, step.front)
			f.Changed()
			time.Sleep(2 * pause)
			synctest.Wait()
			for len(shown) > 0 {
				name = <-shown
			}
			if name != step.want {
				t.Errorf("%s: pages show %q, want %q", step.what, name, step.want)
			}
		}
		if c.told != 2 {
			t.Errorf("two origins were told the edge's settings %d times", c.told)
		}
	})
}

func TestFooterFollowsTheOriginThatSellsAlthoughNoBrandChanges(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, shown := &cluster{}, make(chan model.Storefront, 10)
		c.fronts.Store(model.NodeName("a"), &model.Storefront{Name: "Yard", UpdatedAt: time.Unix(20, 0)})
		f := New(c, c, zap.NewNop())
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		go func() { _ = f.Run(ctx, Pages{Show: func(s model.Storefront) error { shown <- s; return nil }}) }()
		<-shown

		for _, footer := range []model.Footer{{Cancel: "https://b.example/cancel"}, {}} {
			c.fronts.Store(model.NodeName("b"), &model.Storefront{Footer: footer})
			time.Sleep(2 * lookEvery)
			if got := <-shown; got.Name != "Yard" || got.Footer != footer || len(shown) > 0 {
				t.Errorf("pages show %+v, and change %d more times", got, len(shown))
			}
		}
	})
}
