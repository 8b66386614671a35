package decide_test

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/actors/query/decide"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// Identify knows nothing about any address.
func (o *fakeDecider) Identify(_ context.Context, _ model.ChainID, all []model.Address, _ string) ([]model.ContractFacts, error) {
	return make([]model.ContractFacts, len(all)), nil
}

// CheckGate finds a fault in every gate that is longer than onChain1.
func (o *fakeDecider) CheckGate(_ context.Context, gate json.RawMessage) ([]model.GateFault, error) {
	if len(gate) > len(onChain1) {
		return []model.GateFault{{At: "/erc721/contract", Detail: "this is a wallet"}}, nil
	}
	return nil, nil
}

const onChain1 = `{"erc721":{"chain":1}}`

// fakeWatchers answers CheckGateRequests, by the watcher's name.
type fakeWatchers map[model.NodeName]func() (proto.Message, error)

func (w fakeWatchers) Ask(_ context.Context, n model.Node, _ string, m proto.Message) (proto.Message, error) {
	if _, ok := m.(*v1.CheckGateRequest); !ok {
		return nil, errors.New("another question")
	}
	return w[n.Name]()
}
func (w fakeWatchers) Self() model.Node { return model.Node{Name: "origin"} }
func (w fakeWatchers) View() *membership.View {
	v := &membership.View{}
	for name := range w {
		v.Nodes = append(v.Nodes, model.Node{Name: name, Roles: []model.Role{model.WatcherRole}, Chains: []model.ChainID{1}})
	}
	return v
}

func TestGateIsCheckedByAnyWatcherThatCan(t *testing.T) {
	found := []model.GateFault{{At: "/erc721/contract", Detail: "this is a wallet"}}
	knows := func() (proto.Message, error) {
		return &v1.CheckGateReply{Faults: []*v1.GateFault{{Pointer: "/erc721/contract", Text: "this is a wallet"}}}, nil
	}
	older := func() (proto.Message, error) { return nil, fault.New("old", fault.Unsupported, "unknown question") }
	stale := func() (proto.Message, error) { return nil, fault.New("stale", fault.Stale, "chain 1 is stale") }
	for name, tc := range map[string]struct {
		watchers fakeWatchers
		want     []model.GateFault
		kind     fault.Kind
	}{
		"one of an older release, one that can": {fakeWatchers{"a": older, "b": knows}, found, 0},
		"one with a stale chain, one that can":  {fakeWatchers{"a": stale, "b": knows}, found, 0},
		"only older releases":                   {fakeWatchers{"a": older, "b": older}, nil, fault.Stale},
		"none":                                  {fakeWatchers{}, nil, fault.Stale},
	} {
		got, err := decide.NewClient(decide.ClientConfig{}, tc.watchers, tc.watchers).CheckGate(t.Context(), json.RawMessage(onChain1))
		if !slices.Equal(got, tc.want) || (err != nil) != (tc.want == nil) || err != nil && fault.KindOf(err) != tc.kind {
			t.Errorf("%s: %+v, %v", name, got, err)
		}
	}
	none := fakeWatchers{}
	if got, err := decide.NewClient(decide.ClientConfig{}, none, none).CheckGate(t.Context(), json.RawMessage(`{"public":true}`)); err != nil || got != nil {
		t.Errorf("gate that reads no chain: %+v, %v", got, err)
	}
}
