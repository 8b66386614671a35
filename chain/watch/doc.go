// Package watch follows the head of one chain and writes every event that may change who holds a
// watched token to a journal, in order.
//
// A reader of the journal misses nothing up to the head that View shows: a block's events are on
// disk before the block is shown, and a reorg is written as entries that undo the blocks it
// replaced. Where that is impossible (a reorg deeper than the window, a gap too long to read) the
// journal gets a new Generation, and readers check everything again.
//
// A newHeads notification is only a hint to ask for the head. The watcher trusts headers linked by
// parent hash and logs requested by block hash. While no provider confirms the head, View's Age
// grows; readers decide how old is too old.
//
// The path of a block: run.go (connect, wait for a head) → sync.go (headers, reorgs) →
// fetch_logs.go → logs_to_changes.go (ownership changes) → journal_commit_and_undo.go (journal
// and window, in one transaction) → view.go (what readers see).
//
// # Resting
//
// With Chain.Rest, a chain that nobody needs is polled rarely (rest.go, follow_slowly.go). The blocks in between are
// read in ranges (catch_up.go, read_span.go), so the journal stays complete, but the window becomes short. View is
// Resting from then until the watcher has caught up after Wake, and no decision may use it.
//
// # Providers that lag
//
// A lagging node behind a load balancer may answer eth_getLogs with [] or null. So an empty result counts only if the
// same request also returns the block (for a range within 30 s of the head, its last block). If the bloom filter still
// indicates logs, the watcher reads eth_getBlockReceipts. Blocks without events are reread 5 to 20 s later, and any
// events found then are added to the journal. An announced but missing block is retried twice within 75 ms.
//
// Bloom filters let the watcher skip eth_getLogs for blocks without events of watched contracts. They are trusted only
// on Ethereum, OP Mainnet and Base; Polygon's, for example, omit state syncs. On Linea, eth_call does not accept the
// tag finalized, so the watcher passes block hashes.
//
// # Calls per block
//
// While no token moves, and for up to 900 contracts, a block costs one call for its logs, one for the block by hash,
// and:
//
//   - with 12 s blocks, 3 for the head and up to 1.8 for rereading: 6.8 in all;
//   - with 2 s blocks, 1 for the head and up to 0.6 for rereading: 3.6 in all;
//   - with 0.25 s blocks, 1 for the head and up to 0.2 for rereading: 3.2 in all.
//
// A block that a trusted bloom filter rules out costs only the head, once or every 4 s: 1 to 3 calls. For a new
// contract, the watcher reads the window's logs in two calls, or more if the provider limits the block range.
package watch
