// Package erc1271 asks the contracts of contract accounts whether they accept the signature of a
// login (ERC-1271), and notifies the edges when the answer changes.
//
// The answer may change with any block, without an event: wallets have no common event for a
// change of owner, and many have none at all. So every login that a session relies on is checked
// again at each block, within a gas budget: cheap checks first, then those that have waited
// longest. These checks only make revocation fast. Each session also repeats its own check well
// within its gate's max_staleness, so a login that is not tracked here, or not reached in time, is
// noticed later, but not missed.
//
// The check runs untrusted code on the provider's machine. So each call is limited in gas and
// time, and kept apart from the reads of gates. An undeployed wallet that needs more gas gets a
// second call, from a separate budget.
package erc1271
