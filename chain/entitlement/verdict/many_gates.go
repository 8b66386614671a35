package verdict

import (
	"context"
	"encoding/json"

	"github.com/streamgate/streamgate/internal/model"
)

// DecideGates decides which gates admit a wallet, for a list of videos. The answers grant no access,
// so they have no proof. A gate that does not parse counts as unknown.
func (d *Decider) DecideGates(ctx context.Context, raw []json.RawMessage, w model.Wallet) []model.GateAnswer {
	var gates []model.Gate
	var places []int // index in raw of each gate
	for i, r := range raw {
		if g, err := d.Parse(r); err == nil {
			gates, places = append(gates, g), append(places, i)
		}
	}
	out := make([]model.GateAnswer, len(raw))
	for i, v := range d.Reader.DecideGates(ctx, gates, w) {
		if v == nil {
			continue
		}
		a := model.GateAnswer{Known: true, Admits: v.Allowed, EndsAt: v.Ended}
		if v.Allowed {
			a.Through, a.EndsAt = v.Through, v.Until
		}
		for _, t := range v.Tokens {
			if t.ID != "" && v.Allowed {
				a.Tokens = append(a.Tokens, t.ID)
			}
		}
		out[places[i]] = a
	}
	return out
}
