package codec

import (
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// These bound the token ids and contracts of an answer, so that those of 500 gates fit into one message.
const maxAnswerTokens, maxAnswerContracts = 4, 16

// GateAnswers encodes the answers of many gates.
func GateAnswers(all []model.GateAnswer) *v1.ManyGatesReply {
	m := &v1.ManyGatesReply{}
	for _, a := range all {
		m.Gates = append(m.Gates, &v1.GateAnswer{Known: a.Known, Admits: a.Admits, Tokens: a.Tokens[:min(len(a.Tokens), maxAnswerTokens)],
			Through: each(a.Through[:min(len(a.Through), maxAnswerContracts)], gateContract), EndsAtSeconds: unixSeconds(a.EndsAt)})
	}
	return m
}

// GateAnswersOf decodes the answers of this number of gates.
func GateAnswersOf(m *v1.ManyGatesReply, gates int) ([]model.GateAnswer, error) {
	if n := len(m.GetGates()); n != gates {
		return nil, fault.New("proto/codec.GateAnswersOf", fault.Unavailable, "%d answers for %d gates", n, gates)
	}
	out := make([]model.GateAnswer, gates)
	for i, a := range m.GetGates() {
		out[i] = model.GateAnswer{Known: a.GetKnown(), Admits: a.GetKnown() && a.GetAdmits(), EndsAt: timeOfSeconds(a.GetEndsAtSeconds())}
		for _, c := range a.GetThrough()[:min(len(a.GetThrough()), maxAnswerContracts)] {
			contract, err := AddressOf(c.GetContract())
			if err != nil {
				return nil, err
			}
			out[i].Through = append(out[i].Through, model.TokenRef{Chain: model.ChainID(c.GetChain()), Contract: contract})
		}
		for _, id := range a.GetTokens()[:min(len(a.GetTokens()), maxAnswerTokens)] {
			out[i].Tokens = append(out[i].Tokens, clip(id))
		}
	}
	return out, nil
}

func gateContract(ref model.TokenRef) *v1.GateContract {
	return &v1.GateContract{Chain: uint64(ref.Chain), Contract: ref.Contract[:]}
}

// lastSecond is that of the year 9999. JSON has no later one, but a contract can return any expiry.
const lastSecond = 253_402_300_799

// unixSeconds encodes a time, and 0 for none.
func unixSeconds(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.Unix()
}

func timeOfSeconds(seconds int64) time.Time {
	if seconds <= 0 {
		return time.Time{}
	}
	return time.Unix(min(seconds, lastSecond), 0).UTC()
}
