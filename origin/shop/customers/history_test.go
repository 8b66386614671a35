package customers_test

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/customers"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// decisions are events, the oldest first.
type decisions []model.Event

func (all *decisions) Newest(_ context.Context, w model.Wallet, n int, types ...model.EventType) (out []model.Event, _ error) {
	for _, e := range slices.Backward(*all) {
		if e.Wallet == w && slices.Contains(types, e.Type) && len(out) < n {
			out = append(out, e)
		}
	}
	return out, nil
}

func (s *shop) decide(what model.EventType, w model.Wallet, data model.AccessData) {
	time.Sleep(time.Second)
	raw, err := json.Marshal(data)
	must(s.t, err)
	s.decisions = append(s.decisions, model.Event{Type: what, Time: time.Now(), Video: "ribs", Wallet: w, Data: raw})
}

// recover moves the course's first pass.
func (s *shop) recover(to model.Wallet) {
	time.Sleep(time.Second)
	r := &s.promises[course][0]
	r.Stays = append(r.Stays, passes.Stay{Wallet: to, Arrival: passes.ByRecovery, Since: time.Now()})
	r.Wallet, r.RecoveredAt = to, time.Now()
	s.mint(course, r.Token, to, 0)
}

func TestDiagnosisNamesTheLastRefusalThatNothingHasSolved(t *testing.T) {
	seats := model.AccessData{Sentence: "holds token 1, but 2 viewers are watching with it already"}
	burn := model.AccessData{Reason: "right-lost", Transfer: &model.TokenLoss{Contract: course, TokenID: "1", Burned: true}}
	lapse := model.AccessData{Reason: "right-lost", Sentence: "the right ended at 2000-01-01T00:00:00Z"}

	for name, c := range map[string]struct {
		happens func(*shop)
		cause   customers.Cause
		history string // since she got her pass, the newest first
	}{
		"nothing": {func(*shop) {}, customers.NoCause, ""},
		"reloads while all seats are taken": {func(s *shop) {
			s.decide(model.AccessGranted, ada, model.AccessData{})
			s.decide(model.AccessDenied, ada, seats)
			s.decide(model.AccessDenied, ada, seats)
		}, customers.SeatsTaken, "refused:seats_taken"},
		"another device takes the seat": {func(s *shop) {
			s.decide(model.AccessRevoked, ada, model.AccessData{Reason: "seats-taken"})
			s.decide(model.AccessGranted, ada, model.AccessData{})
		}, customers.SeatsTaken, "cut_off:seats_taken"},
		"admitted since": {func(s *shop) {
			s.decide(model.AccessDenied, ada, seats)
			s.decide(model.AccessGranted, ada, model.AccessData{})
		}, customers.NoCause, "refused:seats_taken"},
		"long ago": {func(s *shop) {
			s.decide(model.AccessDenied, ada, model.AccessData{Rule: "site"})
			time.Sleep(8 * day)
		}, customers.NoCause, "refused:site_not_allowed"},
		"unnoticed, or somebody else's": {func(s *shop) {
			s.decide(model.AccessDenied, ada, model.AccessData{Pending: true})
			s.decide(model.AccessRevoked, ada, model.AccessData{Presence: model.Presence{Idle: true}})
			s.decide(model.AccessDenied, cyd, seats)
		}, customers.NoCause, ""},
		"the phone after a recovery on the laptop": {func(s *shop) {
			s.decide(model.AccessDenied, ada, model.AccessData{})
			s.recover(bob)
			s.decide(model.AccessRevoked, ada, burn)
			s.decide(model.AccessDenied, ada, model.AccessData{})
			s.decide(model.AccessGranted, bob, model.AccessData{})
		}, customers.PassElsewhere, "refused:pass_elsewhere cut_off:pass_elsewhere recovered refused:no_pass"},
		"taken back": {func(s *shop) {
			s.promises[course][0].State = passes.Ended
			s.mint(course, "1", model.Wallet{}, 0)
			s.decide(model.AccessRevoked, ada, burn)
		}, customers.PassEnded, "cut_off:ended"},
		"another course": {func(s *shop) {
			s.decide(model.AccessDenied, ada, model.AccessData{})
		}, customers.NoPass, "refused:no_pass"},
		"another course, whose link is unused": {func(s *shop) {
			s.order(club, "2", "Ada", "ada@yard.example", model.Wallet{}, 0)
			s.decide(model.AccessDenied, ada, model.AccessData{})
		}, customers.PassUnclaimed, "refused:no_pass"},
		"one of two passes has expired": {func(s *shop) {
			s.order(club, "2", "Ada", "ada@yard.example", ada, day)
			time.Sleep(day)
			s.decide(model.AccessRevoked, ada, lapse)
		}, customers.PassIsExpired, "cut_off:expired expired"},
		"renewed by hand since": {func(s *shop) {
			s.decide(model.AccessRevoked, ada, lapse)
		}, customers.NoCause, "cut_off:expired"},
		"a passkey of an earlier domain": {func(s *shop) {
			s.promises[course][0].Passkey = true
		}, customers.Stranded, ""},
	} {
		t.Run(name, func(t *testing.T) {
			inShop(t, func(s *shop) {
				s.order(course, "1", "Ada", "ada@yard.example", ada, 0)
				s.promises[course][0].Stays = []passes.Stay{{Wallet: ada, Since: time.Now()}}
				c.happens(s)

				record, err := s.RecordOf(s.t.Context(), s.later().Customers[0])
				must(s.t, err)
				var lines []string
				for _, e := range record.History {
					lines = append(lines, strings.TrimSuffix(string(e.Kind)+":"+string(e.Reason), ":"))
				}

				got, want := strings.Join(lines, " "), strings.TrimSpace(c.history+" received")
				if record.Diagnosis.Cause != c.cause || got != want {
					s.t.Errorf("%s: %s\nwant %s: %s", record.Diagnosis.Cause, got, c.cause, want)
				}
			})
		})
	}
}
