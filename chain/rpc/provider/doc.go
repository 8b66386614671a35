// Package provider manages the providers of one chain: which one to use, the health of each, and how to
// handle disagreements.
//
// When a provider fails, its circuit breaker pauses it and another one is connected. No provider
// gets more calls than its budget allows. With a quorum, a head, a header, logs or a read are
// returned only if two providers agree; otherwise there is an error.
//
// A Failover makes single requests for the sender of transactions, with what the watcher leaves of the budgets.
//
// A connection uses one provider, or the two of a quorum, and no more: the others do not learn
// which wallets we look up. chain/watch interprets the blocks.
//
// # The sender's rate without a budget
//
// After a provider refuses a call for its rate, the sender makes 10 calls a second. Each further refusal halves that,
// down to 2. The rate doubles after each minute without a refusal, and is back to normal after five.
package provider
