package rpc

import "context"

type priorityKey struct{}

// WithPriority marks the calls made with the returned context as following the head. A Meter lets
// them pass the other calls that wait for a provider's budget.
func WithPriority(ctx context.Context) context.Context {
	return context.WithValue(ctx, priorityKey{}, true)
}

// HasPriority reports whether ctx comes from WithPriority.
func HasPriority(ctx context.Context) bool { return ctx.Value(priorityKey{}) != nil }

type costlyKey struct{}

// WithCostly marks the calls made with the returned context as ones that even a healthy provider may not finish in
// time. Their timeouts do not count against it, so they cannot take it away from the watcher.
func WithCostly(ctx context.Context) context.Context {
	return context.WithValue(ctx, costlyKey{}, true)
}

func isCostly(ctx context.Context) bool { return ctx.Value(costlyKey{}) != nil }
