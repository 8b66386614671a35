package customers

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const (
	// eventsPerWallet limits the refusals, cut-offs and restorations that a history has of each wallet.
	eventsPerWallet = 50
	// sameAttempt is how close two equal entries are if they come from one attempt: each tab and each reload has an event.
	sameAttempt = 10 * time.Minute
	// seatHandover covers the difference between two edges' clocks.
	seatHandover = 5 * time.Second
)

// eventEntries returns when a wallet was kept out, and when it lost a pass.
func (d *Directory) eventEntries(ctx context.Context, c *Customer, w model.Wallet) (all []Entry, _ error) {
	if d.cfg.Events == nil {
		return nil, nil
	}

	events, err := d.cfg.Events.Newest(ctx, w, eventsPerWallet,
		model.AccessDenied, model.AccessRevoked, model.AccessRestored, model.PassTakenBack)
	if err != nil || len(events) == 0 {
		return nil, err
	}
	admissions, err := d.cfg.Events.Newest(ctx, w, 1, model.AccessGranted, model.AccessRestored)
	if err != nil {
		return nil, err
	}

	for _, e := range slices.Backward(events) {
		if entry, matters := c.entryOf(e); matters {
			entry.isOvertaken = len(admissions) > 0 && entry.isSolvedBy(admissions[0])
			all = append(all, entry)
		}
	}
	return all, nil
}

func (e Entry) isSolvedBy(admission model.Event) bool {
	if e.Kind == CutOff && e.Reason == SeatsTaken { // the device that has taken the seat is admitted at about that time
		return admission.Time.Sub(e.Time) > seatHandover
	}
	return admission.Time.After(e.Time)
}

// entryOf leaves out what the customer has not noticed, and other people's passes in a wallet that they share.
func (c *Customer) entryOf(e model.Event) (_ Entry, matters bool) {
	out := Entry{Time: e.Time, Video: e.Video, Title: e.Title}
	if e.Type == model.PassTakenBack {
		var pass model.PassData
		_ = json.Unmarshal(e.Data, &pass) // damaged data names no pass
		i := slices.IndexFunc(c.Passes, func(h *Holding) bool { return h.address == pass.Contract && h.Token == pass.Token })
		if i < 0 {
			return out, false
		}
		out.Kind, out.PassName = TakenBack, c.Passes[i].Name
		return out, true
	}

	var data model.AccessData
	_ = json.Unmarshal(e.Data, &data) // damaged data gives no reason
	switch e.Type {
	case model.AccessDenied:
		out.Kind, out.Reason = Refused, c.causeOf(e, data)
		return out, !data.Pending
	case model.AccessRevoked:
		out.Kind, out.Reason = CutOff, c.causeOf(e, data)
	default:
		out.Kind = Restored
	}
	return out, !data.Idle
}

// causeOf says why a wallet was kept out. Only a cut-off has a reason as a code; that of a refusal is in its words.
func (c *Customer) causeOf(e model.Event, data model.AccessData) Cause {
	switch {
	case data.Reason == "seats-taken", strings.HasSuffix(data.Sentence, " watching with it already"):
		return SeatsTaken
	case data.Rule == "site":
		return SiteNotAllowed
	case data.Reason == "gate-changed":
		return RuleChanged
	case data.Transfer != nil && data.Transfer.Burned && !c.wasMoving(*data.Transfer, e):
		return PassEnded
	case strings.Contains(data.Sentence, " ended at "):
		return PassIsExpired
	case data.Transfer != nil, c.keptPassesElsewhere(e.Wallet, e.Time):
		return PassElsewhere
	}
	return NoPass
}

// wasMoving reports whether a burn was the first half of a move: the origin burns a pass, and mints it again.
func (c *Customer) wasMoving(burnt model.TokenLoss, e model.Event) bool {
	for _, h := range c.Passes {
		if h.address == burnt.Contract && h.Token == burnt.TokenID {
			past := h.staysUntil(e.Time)
			return len(past) > 0 && past[len(past)-1].Wallet != e.Wallet
		}
	}
	return false
}

// staysUntil returns the stays that had been asked for by some time.
func (h *Holding) staysUntil(at time.Time) []passes.Stay {
	if next := slices.IndexFunc(h.stays, func(s passes.Stay) bool { return s.Since.After(at) }); next >= 0 {
		return h.stays[:next]
	}
	return h.stays
}

// keptPassesElsewhere reports whether a pass had left a wallet by some time, or the wallet had none while another did.
func (c *Customer) keptPassesElsewhere(w model.Wallet, at time.Time) bool {
	var hadOne, anotherHadOne bool
	for _, h := range c.Passes {
		past := h.staysUntil(at)
		switch {
		case len(h.stays) == 0: // it was bought on the chain
			hadOne = hadOne || h.Wallet == w
		case len(past) == 0:
		case past[len(past)-1].Wallet == w:
			hadOne = true
		case h.isOver():
		case slices.ContainsFunc(past, func(s passes.Stay) bool { return s.Wallet == w }):
			return true
		default:
			anotherHadOne = true
		}
	}
	return anotherHadOne && !hadOne
}

func isRepetition(a, b Entry) bool {
	isSame := a.Video != "" && a.Video == b.Video && a.Kind == b.Kind && a.Reason == b.Reason
	return isSame && a.Time.Sub(b.Time).Abs() < sameAttempt
}
