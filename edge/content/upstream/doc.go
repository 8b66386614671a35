// Package upstream is an edge's client for other nodes, over HTTP/2 and mutual TLS. It gets blocks,
// facts about videos and content keys from origins, which also record used login nonces, and blocks
// from the other edges of its region. If a node fails, the client tries another one, and without an
// origin the caches of other regions.
//
// Each origin stores its own videos. The client remembers which origin has a video, and asks the
// others only if that is unknown or has changed. Something is missing (NotFound) only if all
// origins say so. While one of them is unresponsive or offline, the result is Unavailable.
//
// Blocks are streamed as they arrive. Readers see bytes from an origin at once, because an origin
// verifies what it reads and has the keys anyway. They see bytes from another edge only after their
// hash was verified. If the response of an origin breaks off, the next origin continues at the same
// byte. If a node is slow to respond, the client sends a hedged request to a second one. For a
// while, it avoids a node that failed or sent wrong bytes.
//
// Each kind of traffic has its own connections (edge/content/lane), and prefetches give way to waiting viewers
// (edge/content/priority).
//
// # Keys are requested in batches
//
// For keys that no lease covers, an edge starts a request at most every 20 ms, with at most two in flight. Keys in
// between wait up to 100 ms for a batch of up to 128. The origin checks each key, reads them with one query, and
// commits all audit entries in one transaction before it answers. It caches 32,768 verified receipts until the CAs
// change.
//
// A third of a player's requests are for keys. Batching cuts the origin's CPU time per key from 1.7 ms to between 0.3
// and 0.5 ms, and adds 10 ms of median latency.
//
// These alternatives were rejected. Auditing later: keys must be recorded before they leave the origin. A permanent
// stream: a new protocol for no gain.
//
// # Requests wait for a restarting origin
//
// An edge probes with one of its waiting requests every 100 ms, and releases the rest on success. After ten seconds of
// outage, they fail at once; if origins flap, none waits over twenty after its first failure.
//
// Upgrades, crashes, migrations and failovers all look alike to an edge, and no origin process can answer during them.
// A restart takes one to four seconds, a killed leader's lease five more, and players wait that long for a key. After
// that, a quick error lets the page explain and retry.
//
// A stopping origin keeps idle connections for 0.3 seconds to announce the shutdown, instead of net/http's second per
// server.
//
// The cost: up to 20,000 waiting requests, and 128 for segments, which share their slots with disk reads.
//
// # Hedged requests
//
// A second node is asked after the mean response time plus four deviations, at least 50 ms (500 ms for a peer) and at
// most 1 s. At most one block in ten is hedged, in bursts of up to ten, so an origin can get duplicate requests.
//
// If the second node answers first, the slow one is asked last for the next 2 s; for a peer, that takes two such losses
// in a row. A node that sent corrupt data is asked last for a minute. If the faster response breaks off, the edge falls
// back to the slower node.
//
// # Timeouts
//
// A node does not count as silent while it sends data for any request. An edge abandons a request after:
//
//   - 2 s of silence before the response begins, or 3 s during the response;
//   - 250 ms if a show's relay sends nothing and answers no ping while a part is awaited, or 3 s if it answers pings
//     but sends nothing of the part;
//   - 4 s if video arrives, but not a lease, key or login;
//   - 10 s if other responses arrive, but nothing of a show, a manifest, or a segment that a viewer needs from another
//     edge;
//   - 30 s if a manifest arrives, but is not complete.
//
// # On a slow link
//
// Viewers' requests come before prefetches. A prefetch starts after the segments that viewers were already waiting for.
// Once a viewer has waited a second, running prefetches pause, and later continue at the same byte. This also holds for
// prefetches through another edge.
//
// Nothing urgent waits behind video. Each of these has its own connections: segments; shows; manifests; events; leases,
// logins and sign-outs; revocations; gossip; workers' reports.
//
// Video backs off from a full queue. All connections share the queue of the slowest router. If an origin or worker
// loses over 4 % of its packets for two seconds while the round trip is a quarter longer than usual, it lowers that
// connection's rate, at most by half and for a minute at a time.
//
// Little is buffered. A connection between nodes holds about 128 KiB of unsent data, so a cancelled fetch soon frees
// the link.
//
// Without BBR at the origin, an edge spreads its fetches over up to eight connections, as long as the link has room.
// Each segment still arrives at the speed of a single connection, so the first viewers of a video get a smaller
// rendition.
//
// Normally, an origin pushes the parts of all renditions of a show to each region's relay. If sending one update takes
// a second, the origin only announces the parts for the next ten minutes, and the edge fetches the renditions that its
// viewers play.
package upstream
