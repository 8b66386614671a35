// Package entitlement decides whether a gate lets a wallet watch, by reading the chain at the hash
// of a block.
//
// The wallet must satisfy the gate at the watcher's head and also at the block that has the gate's
// confirmations, so that a reorg does not give content away. A loss counts at the head. Before it reads,
// the Decider subscribes the watchers to the gate's contracts, so that their journals report any later
// change. If the chain is unreachable or stale, the result is fault.Stale, never a verdict.
//
// The path of a decision: decide.go → blocks.go (which blocks to read) → evaluate.go (read the
// facts that the rules need) → rules.go and a file for each standard → verdict.go.
package entitlement
