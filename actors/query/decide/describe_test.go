package decide_test

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/actors/query/decide"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// describingSlowly finds one rule in a gate, and every sale.
func describingSlowly(_ context.Context, m proto.Message) (proto.Message, error) {
	time.Sleep(1500 * time.Millisecond) // fake time
	question := m.(*v1.DescribeRequest)
	var d model.RefusalDetails
	if question.GetGateJson() != nil {
		d.Rules = []model.Requirement{{Rule: "erc721"}}
	}
	refs, err := codec.SaleRefsOf(question.GetSales())
	for _, ref := range refs {
		d.Sales = append(d.Sales, model.Sale{SaleRef: ref})
	}
	return codec.RefusalDetails(d), err
}

func TestDescribeReturnsWhatWasReadByTheCallersDeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &fakeCluster{nodes: []model.Node{watcher("slow", 1, 137), watcher("hung", 5)},
			answers: answers{"slow": describingSlowly, "hung": notAnswering}}
		c := decide.NewClient(decide.ClientConfig{}, w, w)
		unreadable := []model.SaleRef{{Chain: 5}, {Chain: 6}}
		readable := []model.SaleRef{{Chain: 137}}
		for i := range byte(16) {
			readable = append(readable, model.SaleRef{Chain: 1, Contract: model.Address{i}})
		}

		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
		defer cancel()
		began := time.Now()
		d, err := c.Describe(ctx, []byte(gate), model.Wallet{1}, nil, slices.Concat(unreadable, readable))
		hasAll := slices.EqualFunc(d.Sales, readable, func(s model.Sale, ref model.SaleRef) bool { return s.SaleRef == ref })
		if took := time.Since(began); err != nil || len(d.Rules) != 1 || !hasAll || took != 3*time.Second {
			t.Errorf("%d rules and %d sales after %v, %v", len(d.Rules), len(d.Sales), took, err)
		}

		began = time.Now()
		_, err = c.Describe(t.Context(), nil, model.Wallet{1}, nil, unreadable)
		if took := time.Since(began); fault.KindOf(err) != fault.Stale || took != 5*time.Second {
			t.Errorf("without a deadline: %v after %v", err, took)
		}
	})
}
