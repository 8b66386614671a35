// Command modelcheck checks the bound for every order of events up to a given size: nobody is
// served for longer than T after the block in which the right was lost, whatever is lost, delayed,
// duplicated, restarted or reorganised. See docs/testing.md.
//
// The edge in the model is production code: the decisions of the ledger and of a session (the Core
// of actors/ledger and actors/session), and the pages and the receiver of cluster/fanout. A chain,
// two watchers, a network and a clock are modelled in a few lines each. A breadth-first search
// visits all reachable states. Variants with deliberate faults prove that the search finds them.
package main
