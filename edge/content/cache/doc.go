// Package cache keeps segments on an edge, in memory and on disk, and fetches missing ones.
//
// One fill serves any number of readers, who get the bytes as they arrive. The cache keeps only
// bytes whose hash matches their CID: a fill with wrong bytes fails all its readers before their
// last byte. The bytes are ciphertext, the same for all viewers, so the cache knows nothing about
// sessions. Callers check the right to watch first.
//
// # Memory and disk
//
// In memory, otter (W-TinyLFU) resists scans, whereas with LRU one viewer of rarely watched videos evicts the popular
// ones. ristretto drops entries under load and compares hashes instead of keys. With 400,000 requests over 10,000
// segments (Zipf 1.01) and memory for a tenth, 50 viewers who play from the start get a hit ratio of 57 % with LRU,
// 66 % with otter v2 and 67 % with ristretto v2. For single segments it is 69 %, 75 % and 76 %.
//
// On disk, eight Badger databases are filled in turn. Eviction deletes the oldest, after copying blocks still in use
// (up to half a database). A single database would exceed its limit, because Badger reclaims space late.
//
// Each region fetches a segment once. The segment's owner, chosen by rendezvous hashing, sends its response header at
// once, so peers can tell a slow origin from a failed edge, and fetches only from origins, so edges with different
// views cannot deadlock. Fetching from any edge that has the segment would need a directory, and would not collapse
// simultaneous misses.
//
// The cost: 9 MB of memory for the databases, and one more hop for uncached segments.
//
// # Collapsed fills stay cached briefly
//
// If several requests waited for one fetch, the segment stays for 4 s in a FIFO list, which adds at most an eighth to
// edge.memory_bytes. Each hit there offers it to the memory cache again.
//
// W-TinyLFU admits by frequency and does not see collapsed requests, so it often rejects such segments. Without the
// list, 1,000 viewers of the same 20 new segments cause 30 fetches.
//
// These alternatives were rejected. Counting the waiters in the memory cache: it drops statistics under load. Keeping
// the fetch open: only 256 can run at once.
//
// The cost: a rejected segment with a single viewer is fetched again.
//
// # When a fill ends
//
// A fill fails when a viewer has waited 30 s for a byte, or after 3 minutes. It is cancelled when no viewer or prefetch
// needs it, unless half of the segment has arrived and the edge has room for more prefetches.
//
// # Sources and prefetching
//
// The disk has every block that this edge fetched from an origin, because its peers will ask for it. If a segment's
// owner does not respond, the next edge in the hash order is asked, then an origin, preferably in the region. If no
// origin is reachable, two other edges of the region are asked, and then the caches of other regions; while origins are
// silent, these come first. Requests from peers skip that step, to prevent loops.
//
// "Not found" is cached for 2 s. For each video being watched, the next edge.prefetch segments are prefetched, two at a
// time.
//
// # When the disk fails
//
// The cache reports its disk as degraded, with one of three reasons. It is "full" when space is short and no segment is
// left to evict. It is "slow" if a read takes over 300 ms or writes lag; the cache then fetches from other nodes and
// drops late writes. It is "failing" if a read fails; the cache then deletes that database. A database that cannot be
// opened, or crashed the process, is deleted at the next start. A corrupt block is fetched again.
//
// # The fallback
//
// The fallback is the smallest rendition of each video being watched, prefetched to disk for an outage of the origins
// (docs/region-loss.md). It covers each viewer's position first, and then the start of the video. An edge starts
// fetching it once a video has played there for 10 s, four segments at a time and at low priority.
//
// The hourly budget, edge.fallback_bytes, accumulates for an hour while it is unused. If it runs out, videos take
// turns, and the nearest segments come first.
package cache
