// Package decide lets edges, which have no connection to any chain, ask watchers whether a gate
// admits a wallet.
//
// Service runs on watchers and answers from what they read on chain. Client runs on edges and
// origins. It asks one of the watchers that watch all of the gate's chains, tries the next if that
// one fails or is slow, and fails with fault.Stale if none can answer.
//
// The questions, by file:
//
//	client.go            does the gate admit this wallet? (for a session)
//	advance_refusals.go  refusals for wallets that just lost a token, before edges ask
//	recheck.go           do these wallets still have their rights? (periodic check)
//	gate_change.go       does the new gate admit these viewers?
//	many_gates.go        which of these gates admit a wallet? (for the home page)
//	contract_login.go    does a contract account accept this signature?
//	voucher_change.go    watchers report that such an answer changed
//	explain.go           why does a gate admit a wallet or not? (for creators)
//	decide_many.go       which of these wallets does a gate admit? (for creators)
//	check_gate.go        does a gate make sense, before it is set? (for creators)
//	identify.go          what is at this address? (for creators)
//	session_list.go      origins ask all edges for the sessions of a video
package decide
