package index

import (
	"cmp"
	"fmt"
	"slices"

	"go.uber.org/zap"
)

// giveUp stops indexing a contract and deletes its rows.
func (x *Index) giveUp(c *contract, why string) error {
	next := *c
	next.Stopped = why
	x.log.Warn("indexing of a contract abandoned", zap.Stringer("contract", c.Address), zap.String("reason", why))
	return x.restart([]*contract{&next}, "given-up", func(*update) {})
}

// enforceSizeLimit gives up the largest contract if the rows of all contracts exceed the limit, and those that
// no gate names if they exceed their share.
func (x *Index) enforceSizeLimit() error {
	all := x.contractsWhere(func(c *contract) bool { return c.Stopped == "" })
	var sum uint64
	for _, c := range all {
		sum += c.Bytes
	}
	for _, c := range all {
		if c.Until != 0 && (c.Bytes > x.cfg.MaxBytes/interestShare || sum > x.cfg.MaxBytes) {
			return x.giveUp(c, "the contract has too many transfers to count its holders before a gate names it")
		}
	}
	if sum <= x.cfg.MaxBytes {
		return nil
	}
	most := slices.MaxFunc(all, func(a, b *contract) int { return cmp.Compare(a.Bytes, b.Bytes) })
	return x.giveUp(most, fmt.Sprintf("the index exceeded its limit of %d MiB, and this was its largest contract", x.cfg.MaxBytes>>20))
}
