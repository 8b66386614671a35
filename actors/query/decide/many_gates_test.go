package decide_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/actors/query/decide"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// admitting answers questions about many gates: it admits the wallet, but cannot read chain 13.
func admitting(_ context.Context, m proto.Message) (proto.Message, error) {
	var out []model.GateAnswer
	for _, g := range m.(*v1.ManyGatesRequest).GetGates() {
		known := !strings.Contains(string(g), `"chain":13}`)
		out = append(out, model.GateAnswer{Known: known, Admits: known, Tokens: []string{"7"}})
	}
	return codec.GateAnswers(out), nil
}

func onChain(chains ...int) (out []json.RawMessage) {
	for _, c := range chains {
		out = append(out, fmt.Appendf(nil, `{"erc721":{"chain":%d}}`, c))
	}
	return out
}

func TestManyGatesAreOneQuestion(t *testing.T) {
	large := json.RawMessage(`{"allow":["` + strings.Repeat("0", 60<<10) + `"]}`)
	for name, tc := range map[string]struct {
		gates   []json.RawMessage
		answers answers
		asked   int
		unknown int
		kind    fault.Kind
	}{
		"a hundred gates on two chains":        {slices.Repeat(onChain(1, 137), 50), answers{"a": admitting, "b": admitting}, 1, 0, fault.Internal},
		"no watcher has one of the chains":     {onChain(1, 5), answers{"a": admitting, "b": admitting}, 1, 1, fault.Internal},
		"a chain cannot be read":               {onChain(1, 13), answers{"a": admitting, "b": admitting}, 2, 1, fault.Internal},
		"a watcher is of an older release":     {onChain(1), answers{"a": failing(fault.Unsupported), "b": failing(fault.Unsupported)}, 2, 0, fault.Stale},
		"gates that do not fit into a message": {slices.Repeat([]json.RawMessage{large}, 10), answers{"a": admitting, "b": admitting}, 2, 0, fault.Internal},
		"a gate that is not JSON":              {[]json.RawMessage{[]byte(`{`), onChain(1)[0]}, answers{"a": admitting, "b": admitting}, 1, 1, fault.Internal},
	} {
		t.Run(name, func(t *testing.T) {
			w := &fakeCluster{nodes: []model.Node{watcher("a", 1, 13, 137), watcher("b", 1, 13, 137)}, answers: tc.answers}
			got, err := decide.NewClient(decide.ClientConfig{}, w, w).DecideGates(t.Context(), tc.gates, model.Wallet{1})
			if n := len(w.askedNodes()); n != tc.asked {
				t.Errorf("%d questions, want %d", n, tc.asked)
			}
			if tc.kind != fault.Internal {
				if err == nil || fault.KindOf(err) != tc.kind {
					t.Errorf("%v, %v", got, err)
				}
				return
			}
			unknown := 0
			for _, a := range got {
				if !a.Known {
					unknown++
				} else if !a.Admits || !slices.Equal(a.Tokens, []string{"7"}) {
					t.Errorf("%+v", a)
				}
			}
			if err != nil || len(got) != len(tc.gates) || unknown != tc.unknown {
				t.Errorf("%d answers, %d unknown, want %d and %d; %v", len(got), unknown, len(tc.gates), tc.unknown, err)
			}
		})
	}
}
