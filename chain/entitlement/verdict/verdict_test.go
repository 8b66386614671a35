package verdict_test

import (
	"context"
	"encoding/json"
	"errors"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/entitlement"
	"github.com/streamgate/streamgate/chain/entitlement/verdict"
	"github.com/streamgate/streamgate/internal/model"
)

// chain grants every right, and records which rights were read and signed.
type chain struct {
	verdict.Reader // methods that the tests do not call
	rights         []entitlement.Right
	recheck        []time.Duration // of each proof
	tracked        int
}

func (c *chain) Decide(context.Context, model.Gate, model.Wallet, []model.BlockRef) (model.Verdict, error) {
	return model.Verdict{Allowed: true}, nil
}

func (c *chain) Recheck(_ context.Context, rights []entitlement.Right, _ []model.BlockRef) ([]*model.Verdict, error) {
	c.rights = rights
	out := make([]*model.Verdict, len(rights))
	for i, r := range rights {
		if r.Wallet != (model.Wallet{9}) { // its right cannot be read with the others
			out[i] = &model.Verdict{Allowed: true}
		}
	}
	return out, nil
}

func (c *chain) Prove(_ json.RawMessage, w model.Wallet, _ model.Hash, _ model.Verdict, recheck time.Duration) (model.Receipt, error) {
	c.recheck = append(c.recheck, recheck)
	return model.Receipt{Wallet: w}, nil
}

func (c *chain) ApplyTo(_ context.Context, v model.Verdict, _ model.Voucher, _ model.NodeName, _ []model.BlockRef) (model.Verdict, error) {
	return v, nil
}

func (c *chain) TrackGate(model.Gate) { c.tracked++ }

func decider(c *chain) *verdict.Decider {
	return &verdict.Decider{Reader: c, Signer: c, Logins: c, Index: c, Parse: func(raw json.RawMessage) (model.Gate, error) {
		switch string(raw) {
		case "public":
			return model.Gate{Public: true}, nil
		case "gated":
			return model.Gate{MaxStaleness: 30 * time.Second, Recheck: time.Minute}, nil
		}
		return model.Gate{}, errors.New("not a gate")
	}}
}

func TestRightsAreProvenUnlessTheVideoIsPublic(t *testing.T) {
	c := &chain{}
	d := decider(c)
	if v, err := d.Decide(t.Context(), []byte("public"), model.Wallet{1}, nil); err != nil || !v.Allowed || v.Proof != nil {
		t.Errorf("public video: %+v, %v", v, err)
	}
	if v, err := d.Decide(t.Context(), []byte("gated"), model.Wallet{1}, nil); err != nil || v.Proof == nil || v.Proof.Wallet != (model.Wallet{1}) {
		t.Errorf("gated video: %+v, %v", v, err)
	}
	if _, err := d.DecideVouched(t.Context(), []byte("gated"), model.Voucher{Wallet: model.Wallet{1}, Hash: model.Hash{1}}, "edge", nil); err != nil {
		t.Error(err)
	}
	if len(c.recheck) != 2 || c.recheck[0] != time.Minute || c.recheck[1] != 30*time.Second {
		t.Errorf("proofs are good for %v, want a minute, and 30 s for a contract account", c.recheck)
	}
}

func TestRecheckAnswersInTheOrderOfTheRights(t *testing.T) {
	c := &chain{}
	right := func(gate string, w byte) model.Right { return model.Right{Gate: []byte(gate), Wallet: model.Wallet{w}} }
	got, err := decider(c).Recheck(t.Context(), []model.Right{right("broken", 1), right("gated", 2), right("gated", 9), right("gated", 3)}, nil)
	if err != nil || len(got) != 4 {
		t.Fatalf("%v, %v", got, err)
	}
	if got[0] != nil || got[2] != nil {
		t.Error("a right that must be asked about alone has an answer")
	}
	for i, w := range map[int]model.Wallet{1: {2}, 3: {3}} {
		if got[i] == nil || got[i].Proof == nil || got[i].Proof.Wallet != w {
			t.Errorf("right %d: %+v, want a proof for %v", i, got[i], w)
		}
	}
	if len(c.rights) != 3 || c.tracked != 1 {
		t.Errorf("%d rights were read and %d gates indexed, want 3 and 1", len(c.rights), c.tracked)
	}
}
