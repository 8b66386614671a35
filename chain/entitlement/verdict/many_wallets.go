package verdict

import (
	"context"
	"encoding/json"

	"github.com/streamgate/streamgate/chain/entitlement"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
)

// Recheck decides again on rights that viewers hold, in the order of rights. The verdict is nil
// for a right that needs its own Decide, which also reports a gate that does not parse.
func (d *Decider) Recheck(ctx context.Context, rights []model.Right, atLeast []model.BlockRef) ([]*model.Verdict, error) {
	type parsed struct {
		gate model.Gate
		err  error
	}
	gates := map[string]parsed{} // many rights share a gate
	var readable []entitlement.Right
	var places []int // index in rights of each readable right
	for i, r := range rights {
		g, known := gates[string(r.Gate)]
		if !known {
			if g.gate, g.err = d.Parse(r.Gate); g.err == nil {
				d.Index.TrackGate(g.gate)
			}
			gates[string(r.Gate)] = g
		}
		if g.err == nil && (r.Passkey == nil || r.Passkey.Wallet == r.Wallet && passkey.Signed(*r.Passkey)) {
			readable, places = append(readable, entitlement.Right{Gate: g.gate, Wallet: r.Wallet}), append(places, i)
		}
	}
	verdicts, err := d.Reader.Recheck(ctx, readable, atLeast)
	if err != nil {
		return nil, err
	}
	out := make([]*model.Verdict, len(rights))
	for i, v := range verdicts {
		if v == nil {
			continue
		}
		r, login := rights[places[i]], model.Hash{}
		if r.Passkey != nil {
			login = r.Passkey.Hash
		}
		proven, err := d.prove(r.Gate, readable[i].Gate, r.Wallet, login, *v)
		if err != nil {
			return nil, err
		}
		out[places[i]] = &proven
	}
	return out, nil
}

// Regate decides for the wallets that watch a video whose gate has changed. A nil verdict means
// the same as in Recheck.
func (d *Decider) Regate(ctx context.Context, raw json.RawMessage, wallets []model.Wallet, atLeast []model.BlockRef) ([]*model.Verdict, error) {
	g, err := d.Parse(raw)
	if err != nil {
		return nil, err
	}
	d.Index.TrackGate(g)
	verdicts, err := d.Reader.DecideForNewGate(ctx, g, wallets, atLeast)
	if err != nil {
		return nil, err
	}
	for i, v := range verdicts {
		if v == nil {
			continue
		}
		if *v, err = d.prove(raw, g, wallets[i], model.Hash{}, *v); err != nil {
			return nil, err
		}
	}
	return verdicts, nil
}

// DecideMany answers an operator's question about many wallets. Its verdicts grant no access, so
// they have no proof.
func (d *Decider) DecideMany(ctx context.Context, raw json.RawMessage, wallets []model.Wallet, at []model.BlockRef) ([]model.Verdict, error) {
	g, err := d.Parse(raw)
	if err != nil {
		return nil, err
	}
	return d.Reader.DecideMany(ctx, g, wallets, at)
}
