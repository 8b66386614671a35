package rpc

import (
	"context"

	gethrpc "github.com/ethereum/go-ethereum/rpc"
)

// Request is a call of a batch. After AskAll, it has either its Result or an Error.
type Request = gethrpc.BatchElem

// Ask makes any call, within the provider's budget and timeout. It is for callers that interpret the answer
// themselves, such as the sender of transactions.
func (c *Client) Ask(ctx context.Context, result any, method string, args ...any) error {
	return c.call(ctx, result, method, args...)
}

// AskAll is Ask for many calls, in as few requests as the provider allows. Its own error means that the provider
// failed as a whole.
func (c *Client) AskAll(ctx context.Context, requests []Request) error { return c.batch(ctx, requests) }

// IsReverted reports whether the error of eth_call or eth_estimateGas means that the contract reverted.
func IsReverted(err error) bool { return classifyError("eth_call", err) == classReverted }

// QueryLogs is Ask for eth_getLogs with any filter. A refusal of its range does not count as a rate limit.
func (c *Client) QueryLogs(ctx context.Context, query map[string]any) ([]Log, error) {
	return c.logs(ctx, c.timeout, query)
}
