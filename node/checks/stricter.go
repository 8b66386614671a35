package checks

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	stricterRow = "stricter gates"
	// stricterShownFor is how long after an upgrade the check names them, for a site that sends no email.
	stricterShownFor = 14 * 24 * time.Hour
	maxStricter      = 200

	stricterCause  = "passes and keys that have expired, and fractions of a token, do not open these videos: "
	stricterRemedy = "if former members should keep access, tick \"Expired passes count\" under Who may watch (admit_expired)"
)

// StricterGates names the videos whose stored gates admit fewer wallets than under release 0.6. It looks once in the life
// of a database. Safe for concurrent use.
type StricterGates struct {
	Catalog Catalog
	Rows    *kv.Bucket
	Parse   func(json.RawMessage) model.Gate
	// Managed reports whether a collection was made here, and whether it has passes that expire.
	Managed  func(model.TokenRef) (isManaged, expires bool)
	Identify func(context.Context, model.ChainID, []model.Address, string) ([]model.ContractFacts, error)
	TellTeam func(subject, text string) error

	found atomic.Pointer[stricter]
}

type stricter struct {
	At     time.Time `json:"at"`
	Videos []string  `json:"videos"` // their titles and ids
}

// Run tries until it has the result, and returns when ctx ends.
func (s *StricterGates) Run(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	case <-s.Catalog.Loaded():
	}

	// Each attempt reads the gates' contracts again, so one chain that is down must not use up the others' providers.
	for pause := searchAgain; ctx.Err() == nil; pause = min(2*pause, time.Hour) {
		found, err := s.load(ctx)
		if err == nil { // other checks report a chain or a database that fails
			s.found.Store(&found)
			<-ctx.Done()
		}
		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
	return nil
}

func (s *StricterGates) load(ctx context.Context) (found stricter, err error) {
	raw, err := s.Rows.Get([]byte(stricterRow))
	if err == nil {
		err = json.Unmarshal(raw, &found)
		return found, err
	}
	if fault.KindOf(err) != fault.NotFound {
		return found, err
	}

	if found, err = s.search(ctx); err != nil {
		return found, err
	}
	if len(found.Videos) > 0 {
		text := "After this upgrade, " + stricterCause + "\n\n" + strings.Join(found.Videos, "\n") + "\n\nYou need to do nothing. But " + stricterRemedy + ".\n"
		if err := s.TellTeam("Some of your gates are stricter now", text); err != nil {
			return found, err
		}
	}

	raw, _ = json.Marshal(found) // it has only a time and text
	return found, s.Rows.Put([]byte(stricterRow), raw)
}

func (s *StricterGates) search(ctx context.Context) (found stricter, err error) {
	found.At = time.Now()
	isStricter := map[string]bool{}
	for _, v := range s.Catalog.Gated() {
		is, isKnown := isStricter[string(v.Gate)]
		if !isKnown {
			if is, err = s.isStricter(ctx, s.Parse(v.Gate).Rule); err != nil {
				return found, err
			}
			isStricter[string(v.Gate)] = is
		}
		if is && !v.Test {
			found.Videos = append(found.Videos, fmt.Sprintf("%.100q (%s)", v.Title, v.ID))
		}
	}

	if more := len(found.Videos) - maxStricter; more > 0 {
		found.Videos = append(found.Videos[:maxStricter], fmt.Sprintf("and %d more", more))
	}
	return found, nil
}

func (s *StricterGates) isStricter(ctx context.Context, rule model.Rule) (bool, error) {
	for _, ref := range rule.Contracts() {
		names := func(test func(model.Rule) bool) bool {
			return rule.Has(func(r model.Rule) bool { return test(r) && slices.Contains(r.Contracts(), ref) })
		}
		if !names(func(r model.Rule) bool { return r.ERC721 != nil || r.User != nil }) {
			continue
		}

		isManaged, expires := s.Managed(ref)
		if !isManaged {
			facts, err := s.Identify(ctx, ref.Chain, []model.Address{ref.Contract}, "")
			if err != nil {
				return false, err
			}
			mayBeLock := names(func(r model.Rule) bool { return r.ERC721 != nil && r.ERC721.TokenIDs != nil })
			expires = facts[0].Expiring || facts[0].Decimals > 0 || mayBeLock
		}
		if expires {
			return true, nil
		}
	}
	return false, nil
}

// recent returns the videos while the check should name them.
func (s *StricterGates) recent(now time.Time) []string {
	if found := s.found.Load(); found != nil && now.Sub(found.At) < stricterShownFor {
		return found.Videos
	}
	return nil
}
