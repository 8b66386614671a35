package home

import (
	"context"
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
)

// answers are those for a wallet.
type answers struct {
	byGate map[string]model.GateAnswer // by the gate's text
	at     time.Time
}

// Opened returns which of the listed videos a wallet may watch, in the order of Videos. All gates are
// one question to a watcher. It fails with Stale if no watcher answers.
func (h *Home) Opened(ctx context.Context, w model.Wallet) ([]model.ListedVideo, []model.GateAnswer, error) {
	const op = "edge/pages/home.Opened"
	list, err := h.Videos(ctx)
	if err != nil {
		return nil, nil, fault.Wrap(op, err)
	}
	known, _ := h.answers.Get(w)
	if time.Since(known.at) > answersTTL {
		known = answers{}
	}
	if missing := h.gatesWithout(list, known); len(missing) > 0 {
		asked := h.once.DoChan("wallet "+w.String(), func() (any, error) { return h.ask(context.WithoutCancel(ctx), w, list) })
		select {
		case r := <-asked:
			if r.Err != nil {
				return nil, nil, fault.Wrap(op, r.Err)
			}
			known = r.Val.(answers)
		case <-ctx.Done():
			return nil, nil, fault.As(op, fault.Unavailable, ctx.Err())
		}
	}
	out := make([]model.GateAnswer, len(list))
	for i, v := range list {
		if out[i] = known.byGate[string(v.Gate)]; h.isPublic(v.Gate) {
			out[i] = model.GateAnswer{Known: true, Admits: true}
		}
	}
	return list, out, nil
}

// ask asks about all gates of a list, and remembers the answers for a moment.
func (h *Home) ask(ctx context.Context, w model.Wallet, list []model.ListedVideo) (answers, error) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	gates := h.gatesWithout(list, answers{})
	got, err := h.watchers.DecideGates(ctx, gates, w)
	if err != nil {
		return answers{}, err
	}
	out := answers{map[string]model.GateAnswer{}, time.Now()}
	for i, g := range gates {
		out.byGate[string(g)] = got[i]
	}
	h.answers.Add(w, out)
	return out, nil
}

// gatesWithout lists the gates that have no answer yet, each once. Public ones need none.
func (h *Home) gatesWithout(list []model.ListedVideo, known answers) (out []json.RawMessage) {
	seen := map[string]bool{}
	for _, v := range list {
		if _, ok := known.byGate[string(v.Gate)]; ok || seen[string(v.Gate)] || h.isPublic(v.Gate) {
			continue
		}
		seen[string(v.Gate)] = true
		out = append(out, v.Gate)
	}
	return out
}

// maxGateBytes limits the gates of which isPublic keeps the answer: some 5,000 usual ones.
const maxGateBytes = 4 << 20

func (h *Home) isPublic(raw json.RawMessage) bool {
	public, _ := h.public.Get(raw, func() (bool, error) { return gate.IsPublic(raw), nil }) // never fails
	return public
}
