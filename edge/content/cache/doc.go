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
package cache
