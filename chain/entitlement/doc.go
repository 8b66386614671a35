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
//
// # Delegations and token-bound accounts
//
//   - Delegations are read with one call (getIncomingDelegations) at the block of the decision. Anybody can add
//     delegations to a wallet, so the call has its own gas and limits.
//   - Token-bound accounts are verified by recomputing their CREATE2 address from the values in their code or, if they
//     are not deployed, from the gate's collection and implementation.
//   - The watcher follows contracts outside the gate before it uses their values.
//
// These alternatives were rejected. Searching logs: providers limit searches, and attackers can flood logs. Calling an
// account's token(): a contract can lie.
//
// The cost: a right through a vault needs a second round of reads, one through an account a third.
package entitlement
