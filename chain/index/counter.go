package index

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"github.com/holiman/uint256"

	"github.com/streamgate/streamgate/chain/events"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// maxCounted bounds the wallets that one rule counts.
const maxCounted = 500_000

// leaf is a rule without parts, and the wallets that satisfy it, in order.
type leaf struct {
	rule    model.Rule
	pointer string
	now     []model.Wallet // at the newest indexed block
	then    []model.Wallet // at the block that has the gate's confirmations
	// doubtful are wallets about which only the chain can tell.
	doubtful []model.Wallet
	timed    bool // the right ends without an event, so that all wallets are doubtful
}

// doubtAll leaves all holders to the chain, because their tokens can expire.
func (l *leaf) doubtAll() {
	l.timed = true
	l.doubtful = union(l.doubtful, l.now)
	l.now, l.then = nil, nil
}

// counter collects the wallets of a gate's rules.
type counter struct {
	ctx    context.Context
	gate   model.Gate
	views  map[model.ChainID]*view
	leaves []leaf // in the order of the rules
	cut    bool   // some rule has too many wallets
	all    []model.Wallet

	expiring map[model.TokenRef]bool // the collections whose tokens can expire
}

// read collects the wallets of each rule.
func (c *counter) read(r model.Rule, at string) error {
	for kind, rules := range map[string][]model.Rule{"any": r.Any, "all": r.All} {
		for i, sub := range rules {
			if err := c.read(sub, fmt.Sprintf("%s/%s/%d", at, kind, i)); err != nil {
				return err
			}
		}
	}
	if r.Any != nil || r.All != nil {
		return nil
	}
	l := leaf{rule: r, pointer: at}
	var err error
	switch {
	case r.Allow != nil:
		l.pointer += "/allow"
		l.now = sorted(slices.Clone(r.Allow))
		l.then = l.now
	case r.ERC721 != nil:
		l.pointer += "/erc721"
		err = c.readERC721(r.ERC721, &l)
		if c.expiring[model.TokenRef{Chain: r.ERC721.Chain, Contract: r.ERC721.Contract}] && !r.ERC721.AdmitExpired {
			l.doubtAll()
		}
	case r.ERC1155 != nil:
		l.pointer += "/erc1155"
		id, bad := uint256.FromDecimal(r.ERC1155.TokenID)
		if bad != nil {
			return fault.As("chain/index.Count", fault.Invalid, bad)
		}
		err = c.readHolders(r.ERC1155.Chain, r.ERC1155.Contract, events.ERC1155, uint256.NewInt(r.ERC1155.Min), &l, func(v *view, k *contract) (*kv.Cursor, []byte) {
			return v.reader.amounts(), tokenKey(k.Slot, id)
		})
	case r.ERC20 != nil:
		l.pointer += "/erc20"
		least, bad := uint256.FromDecimal(r.ERC20.Min)
		if bad != nil {
			return fault.As("chain/index.Count", fault.Invalid, bad)
		}
		err = c.readHolders(r.ERC20.Chain, r.ERC20.Contract, events.ERC20, least, &l, wholeContract)
	case r.User != nil:
		l.pointer += "/erc4907_user"
		l.timed = true
		err = c.readUsers(r.User, &l)
	case r.Subscription != nil:
		l.pointer += "/erc5643"
		err = c.readHolders(r.Subscription.Chain, r.Subscription.Contract, events.ERC721, uint256.NewInt(1), &l, wholeContract)
		l.doubtAll()
	}
	c.leaves = append(c.leaves, l)
	return err
}

// combine applies the gate's rules to the wallets that of returns for each rule without parts. It relies on
// the order in which read visits them.
func (c *counter) combine(r model.Rule, of func(leaf) []model.Wallet) []model.Wallet {
	next := 0
	var visit func(model.Rule) []model.Wallet
	visit = func(r model.Rule) (out []model.Wallet) {
		rules, join := r.Any, union
		if r.All != nil {
			rules, join = r.All, intersect
		}
		if rules == nil {
			next++
			return of(c.leaves[next-1])
		}
		for i, sub := range rules {
			if wallets := visit(sub); i == 0 {
				out = wallets
			} else {
				out = join(out, wallets)
			}
		}
		return out
	}
	return visit(r)
}

// maybe returns the wallets that may satisfy a rule although the index does not show it. With delegations or
// token-bound accounts, what others hold may count for anybody.
func (c *counter) maybe(l leaf) []model.Wallet {
	if c.gate.Delegates == nil && c.gate.Bound == nil || l.rule.Allow != nil {
		return l.doubtful
	}
	if c.all == nil {
		for _, l := range c.leaves {
			c.all = union(c.all, union(l.now, l.doubtful))
		}
	}
	return c.all
}

// contractAt returns a contract's index. Unlike estimates, counts also use contracts whose events are incomplete;
// doubted is true for them.
func (c *counter) contractAt(chain model.ChainID, address model.Address) (v *view, k *contract, doubted bool) {
	v = c.views[chain]
	if k = v.contracts[address]; k != nil {
		return v, k, false
	}
	v.x.mu.RLock()
	defer v.x.mu.RUnlock()
	return v, v.x.contracts[address], true
}

func wholeContract(v *view, k *contract) (*kv.Cursor, []byte) {
	return v.reader.wallets(), slotKey(k.Slot)
}

// readHolders adds the wallets that hold at least some amount.
func (c *counter) readHolders(chain model.ChainID, address model.Address, kind events.Kind, least *uint256.Int, l *leaf, of func(*view, *contract) (*kv.Cursor, []byte)) error {
	v, k, doubted := c.contractAt(chain, address)
	if k == nil || k.Kind != kind {
		return nil // it has no holders yet
	}
	now, then := endOfBlock(v.block), endOfBlock(v.block-min(v.block, c.gate.Confirmations[chain]))
	cursor, prefix := of(v, k)
	for from := prefix; from != nil; {
		key, _, err := cursor.Seek(prefix, from)
		if err != nil || key == nil {
			return err
		}
		if len(key) != len(prefix)+20+rowKeyBytes {
			return fault.As("chain/index.readHolders", fault.Corrupt, errMalformedRow)
		}
		subject := slices.Clone(key[:len(prefix)+20])
		newest, _, err := latest(cursor, subject, now)
		if err != nil {
			return err
		}
		w := model.Wallet(subject[len(prefix):])
		has := !newest.total.Lt(least)
		had := has
		if newest.at.isAfter(then) {
			before, _, err := latest(cursor, subject, then)
			if err != nil {
				return err
			}
			had = !before.total.Lt(least)
		}
		l.add(w, has, had, doubted)
		if len(l.now)+len(l.doubtful) >= maxCounted {
			c.cut = true
			return nil
		}
		if err := c.ctx.Err(); err != nil {
			return fault.As("chain/index.Count", fault.Unavailable, err)
		}
		from = prefixEnd(subject)
	}
	return nil
}

// add adds a wallet, which comes after all others.
func (l *leaf) add(w model.Wallet, has, had, doubted bool) {
	if w.IsZero() {
		return
	}
	if doubted {
		if has || had {
			l.doubtful = append(l.doubtful, w)
		}
		return
	}
	if has {
		l.now = append(l.now, w)
	}
	if had {
		l.then = append(l.then, w)
	}
}

// readERC721 adds the holders of a collection, or the owners of the tokens that the rule names.
func (c *counter) readERC721(r *model.ERC721Rule, l *leaf) error {
	if len(r.TokenIDs) == 0 {
		return c.readHolders(r.Chain, r.Contract, events.ERC721, uint256.NewInt(r.Min), l, wholeContract)
	}
	v, k, doubted := c.contractAt(r.Chain, r.Contract)
	if k == nil || k.Kind != events.ERC721 {
		return nil
	}
	owners := func(at position) (out []model.Wallet, err error) {
		held := map[model.Wallet]uint64{}
		for _, text := range r.TokenIDs {
			id, err := uint256.FromDecimal(text)
			if err != nil {
				continue
			}
			h, err := v.reader.ownerAt(k.Slot, id, k.ranges, at)
			if err != nil {
				return nil, err
			}
			if held[h.by]++; held[h.by] == r.Min && !h.by.IsZero() {
				out = append(out, h.by)
			}
		}
		return sorted(out), nil
	}
	var err error
	if l.now, err = owners(endOfBlock(v.block)); err != nil {
		return err
	}
	l.then, err = owners(endOfBlock(v.block - min(v.block, c.gate.Confirmations[r.Chain])))
	if doubted {
		l.doubtful, l.now, l.then = union(l.now, l.then), nil, nil
	}
	return err
}

// readUsers adds the wallets that ever rented a token (ERC-4907).
func (c *counter) readUsers(r *model.TimedRule, l *leaf) error {
	v, k, _ := c.contractAt(r.Chain, r.Contract)
	if k == nil {
		return nil
	}
	seen := map[model.Wallet]bool{}
	err := walk(v.reader.moves(), slotKey(k.Slot), endOfBlock(v.block), func(e *entry) bool {
		if e.use && !e.to.IsZero() && !seen[e.to] {
			seen[e.to] = true
			l.doubtful = append(l.doubtful, e.to)
		}
		c.cut = c.cut || len(seen) >= maxCounted
		return !c.cut && c.ctx.Err() == nil
	})
	l.doubtful = sorted(l.doubtful)
	if err == nil && c.ctx.Err() != nil {
		err = fault.As("chain/index.Count", fault.Unavailable, c.ctx.Err())
	}
	return err
}

func compareWallets(a, b model.Wallet) int { return bytes.Compare(a[:], b[:]) }

// sorted sorts wallets and removes duplicates.
func sorted(w []model.Wallet) []model.Wallet {
	slices.SortFunc(w, compareWallets)
	return slices.Compact(w)
}

// merge goes through two sorted lists together. keep says whether to keep a wallet that is in one or both.
func merge(a, b []model.Wallet, keep func(inA, inB bool) bool) (out []model.Wallet) {
	for len(a)+len(b) > 0 {
		order := 0
		switch {
		case len(a) == 0:
			order = 1
		case len(b) == 0:
			order = -1
		default:
			order = compareWallets(a[0], b[0])
		}
		w := model.Wallet{}
		if order <= 0 {
			w, a = a[0], a[1:]
		}
		if order >= 0 {
			w, b = b[0], b[1:]
		}
		if keep(order <= 0, order >= 0) {
			out = append(out, w)
		}
	}
	return out
}

func union(a, b []model.Wallet) []model.Wallet {
	if len(a) == 0 {
		return b
	}
	if len(b) == 0 {
		return a
	}
	return merge(a, b, func(bool, bool) bool { return true })
}

func intersect(a, b []model.Wallet) []model.Wallet {
	return merge(a, b, func(inA, inB bool) bool { return inA && inB })
}

func without(a, b []model.Wallet) []model.Wallet {
	return merge(a, b, func(inA, inB bool) bool { return inA && !inB })
}
