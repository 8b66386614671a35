package gate

import (
	"math/big"
	"reflect"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
)

// Widens reports whether replacing a gate can let somebody watch who cannot now. It compares the rules and reads no
// chain, so it also reports a new way in that nobody has yet.
func Widens(old, next model.Gate) bool {
	if old.Public || next.Public {
		return !old.Public
	}
	hasMoreSeats := old.SeatsPerToken > 0 && (next.SeatsPerToken == 0 || next.SeatsPerToken > old.SeatsPerToken)
	hasOtherDelegates := next.Delegates != nil && (old.Delegates == nil || next.Delegates.Rights != old.Delegates.Rights)
	hasOtherAccounts := next.Bound != nil && !reflect.DeepEqual(next.Bound, old.Bound)
	return hasMoreSeats || hasOtherDelegates || hasOtherAccounts || !implies(next.Rule, old.Rule)
}

// implies reports whether everybody who meets rule a certainly meets rule b.
func implies(a, b model.Rule) bool {
	impliesB := func(part model.Rule) bool { return implies(part, b) }
	followsFromA := func(part model.Rule) bool { return implies(a, part) }
	switch {
	case a.Any != nil:
		return every(a.Any, impliesB)
	case b.All != nil:
		return every(b.All, followsFromA)
	case a.All != nil || b.Any != nil:
		return slices.ContainsFunc(a.All, impliesB) || slices.ContainsFunc(b.Any, followsFromA)
	}
	return conditionImplies(a, b)
}

func every(rules []model.Rule, test func(model.Rule) bool) bool {
	return !slices.ContainsFunc(rules, func(r model.Rule) bool { return !test(r) })
}

// conditionImplies is implies for rules without parts.
func conditionImplies(a, b model.Rule) bool {
	if !slices.Equal(a.Contracts(), b.Contracts()) {
		return false
	}
	switch {
	case a.Allow != nil && b.Allow != nil:
		return isSubset(a.Allow, b.Allow)
	case a.ERC721 != nil && b.ERC721 != nil:
		addsExpired := a.ERC721.AdmitExpired && !b.ERC721.AdmitExpired
		return !addsExpired && a.ERC721.Min >= b.ERC721.Min && idsWithin(a.ERC721.TokenIDs, b.ERC721.TokenIDs)
	case a.Subscription != nil && b.ERC721 != nil:
		return b.ERC721.Min <= 1 && idsWithin(a.Subscription.TokenIDs, b.ERC721.TokenIDs)
	case a.Subscription != nil && b.Subscription != nil:
		return idsWithin(a.Subscription.TokenIDs, b.Subscription.TokenIDs)
	case a.User != nil && b.User != nil:
		return idsWithin(a.User.TokenIDs, b.User.TokenIDs)
	case a.ERC1155 != nil && b.ERC1155 != nil:
		return a.ERC1155.TokenID == b.ERC1155.TokenID && a.ERC1155.Min >= b.ERC1155.Min
	case a.ERC20 != nil && b.ERC20 != nil:
		amountA, okA := new(big.Int).SetString(a.ERC20.Min, 10)
		amountB, okB := new(big.Int).SetString(b.ERC20.Min, 10)
		return okA && okB && amountA.Cmp(amountB) >= 0
	}
	return false
}

// idsWithin is isSubset for token ids, of which nil means all.
func idsWithin(some, all []string) bool {
	if all == nil {
		return true
	}
	return some != nil && isSubset(some, all)
}

func isSubset[T comparable](some, all []T) bool {
	has := make(map[T]bool, len(all))
	for _, one := range all {
		has[one] = true
	}
	return !slices.ContainsFunc(some, func(one T) bool { return !has[one] })
}
