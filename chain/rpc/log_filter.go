package rpc

import (
	"cmp"
	"slices"

	"github.com/ethereum/go-ethereum/common/hexutil"

	"github.com/streamgate/streamgate/internal/model"
)

// contractsPerQuery is below geth's default limit of 1,000 addresses per filter. Some services
// accept 10.
const contractsPerQuery = 900

// Filter selects the logs of any of Contracts, with any of Topics as the first topic. No
// contracts means no logs, not all.
type Filter struct {
	Contracts []model.Address
	Topics    []model.Hash
	Third     *model.Hash // the third topic; nil for any
}

// matches reports whether the filter selects a log.
func (f Filter) matches(l Log) bool {
	return slices.Contains(f.Contracts, l.Address) &&
		(len(f.Topics) == 0 || len(l.Topics) > 0 && slices.Contains(f.Topics, l.Topics[0])) &&
		(f.Third == nil || len(l.Topics) > 2 && l.Topics[2] == *f.Third)
}

// split returns filters of at most `most` contracts each.
func (f Filter) split(most int) []Filter {
	var out []Filter
	for some := range slices.Chunk(f.Contracts, most) {
		out = append(out, Filter{Contracts: some, Topics: f.Topics, Third: f.Third})
	}
	return out
}

// withParts makes a query with a filter split into parts that the provider accepts.
func withParts[T any](c *Client, f Filter, ask func([]Filter) (T, error)) (T, error) {
	for {
		most := c.limits.contractsPerQuery()
		out, err := ask(f.split(most))
		sent := min(most, len(f.Contracts))
		if sent <= 1 || classifyError("", err) != classTooManyContracts {
			return out, err
		}
		c.limits.contractsRejected(sent)
	}
}

func (l *Limits) contractsPerQuery() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return cmp.Or(l.contracts, contractsPerQuery)
}

// contractsRejected records that n contracts were too many for a query.
func (l *Limits) contractsRejected(n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if half := max(n/2, 1); l.contracts == 0 || half < l.contracts {
		l.contracts = half
	}
}

// query returns the filter object of eth_getLogs, with one more key.
func (f Filter) query(key string, value any) map[string]any {
	q := map[string]any{"address": f.Contracts, key: value}
	if len(f.Topics) > 0 {
		topics := []any{f.Topics}
		if f.Third != nil {
			topics = append(topics, nil, f.Third)
		}
		q["topics"] = topics
	}
	return q
}

// rangeQuery returns the filter object for a range of blocks, both included.
func (f Filter) rangeQuery(from, to uint64) map[string]any {
	q := f.query("fromBlock", hexutil.Uint64(from))
	q["toBlock"] = hexutil.Uint64(to)
	return q
}
