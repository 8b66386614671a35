// Package seats limits the sessions per token to what the gate allows, across the whole cluster.
//
// Every edge runs one Seats. For each key (a token, or a wallet's holding of a collection),
// rendezvous hashing picks one edge as the owner, which counts the seats. It keeps no state on
// disk: every edge reports the seats of its sessions each second, and at once when edges join or
// leave, so nothing is lost if an owner dies. An edge that becomes an owner grants no new seats
// until all others have reported.
//
// A session gets a seat only from the key's owner, and keeps it while the owner cannot be reached.
// While the cluster is partitioned, both halves grant seats. After it heals there may be too many,
// and the newest sessions lose theirs. "Newest" is by the clock of the edge that opened the
// session. A session that waits for the start of a video gives up its seat to one that plays or is newer.
//
// # Rules
//
//   - A session that moves between edges keeps one seat.
//   - A session that has stopped playing, or whose page is gone, gives up its seat to one that needs it.
//   - A session without a seat retries at each block and every two seconds.
//   - A session that has a seat ends if it is unused for a minute; its ticket can reopen it.
//   - A new owner waits at most a second for reports. Excess seats end within 1.5 s after a partition heals.
//   - The owner evicts once the edges have confirmed all seats of the key, or after those 1.5 s. If one of the sessions
//     ends meanwhile, the evicted one gets that seat when it retries.
//   - If two gates limit a token, the smaller limit applies.
//
// These alternatives were rejected. Stored leases: edges share no storage, and each request would need a disk sync.
// Consensus: the minority of a partition would admit nobody. Gossip: it can lose messages.
//
// The cost: one remote request per new session, 0.3 ms on one machine. If the owner is silent for 3 s, opening fails
// with 503.
package seats
