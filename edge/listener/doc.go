// Package listener accepts viewers' connections. One port number serves HTTP/1.1 and HTTP/2 over
// TCP, and HTTP/3 over UDP. An origin on the same node can share it (studio.go).
//
// It limits connections by client address, tunes the kernel's buffers, and stops gracefully. Of
// the edge's packages, only this one uses quic-go. A handler that writes an HTTP/3 response
// directly to its QUIC stream does so with a Stream.
//
// # HTTP/3 cache hits bypass net/http
//
// For a GET served from memory, the edge takes over the QUIC stream. One write sends the headers with the whole body
// (up to 4 KiB) or as much as fills the packet. A second sends the rest, checking the grant every 64 KiB. Header fields
// are literals, because compressing them takes longer than the access check, and spans exist only if traces are
// exported. Everything else (misses, HEAD, 304, playlists, refusals, HTTP/2) uses net/http.
//
// This saves packets, because each write of http.ResponseWriter sends a short packet. A 2 KB response takes 5 datagrams
// and 4 sends instead of 7 and 6.
//
// These alternatives were rejected. Larger writes: more data would escape a revocation after a pause. Pre-encoded
// headers, or fewer acknowledgements from a fork of quic-go: almost no saving.
//
// # TLS records are batched
//
// Over HTTP/2, full TLS records are buffered until there are 64 KiB, a record of another length or an alert arrives, or
// 0.5 ms have passed. Alerts are never delayed, because crypto/tls sets a deadline in the past after the closing alert,
// and buffered data would be lost.
//
// crypto/tls splits each 16 KiB frame into two records, whose system calls would take half of the CPU time over HTTP/2.
// With batching, 64 frames take 17 writes instead of 128.
//
// These alternatives were rejected. golang.org/x/net/http2: a wrapper around net/http. A writer goroutine: a context
// switch per frame, and unbounded buffering. Kernel TLS: crypto/tls lacks it.
//
// docs/decisions/0020 says how much data can escape a revocation because of these two.
//
// # Keys and playlists are sent before segments
//
// Over HTTP/3, playlists and keys get the highest urgency (RFC 9218); segments keep the client's. net/http lets no
// handler set one, so over HTTP/2 at most four segments per connection are written at once, each for at most a second.
//
// A key that queues behind segments stalls playback.
//
// These alternatives were rejected. Only the client's Priority header: browsers give all script requests the same one.
// Our own scheduler: half-empty packets, and slow clients would delay others. A fork of quic-go: maintenance.
//
// Early data is refused: 0-RTT requests can be replayed, which would use up a session's key limit, and they save one
// round trip on a connection that lasts hours.
//
// # Incomplete requests
//
// Request headers have a deadline, and an address with many connections gets fewer streams on further ones
// (docs/security.md).
//
// Handlers start only with a complete header, and an open stream suspends the idle timeout.
//
// These alternatives were rejected. A deadline alone: clients reopen the streams. Few streams for everybody: browser
// tabs share a connection, and RFC 9114 recommends at least 100. Closing connections with many incomplete streams:
// their number can only be estimated.
//
// # The effect of priorities
//
// With 200 segments in transit on its connection, a key waits 0.1 s instead of 0.5 s over HTTP/3 (20 Mbit/s), and 0.4 s
// instead of 5 s over HTTP/2 (32 Mbit/s).
//
// # Address validation and shutdown
//
// Above 500 new QUIC connections a second, or with half of the slots taken, clients must answer a Retry. Unvalidated
// addresses get at most three times the data they sent.
//
// At shutdown, the edge sends GOAWAY, accepts no new requests, and gives running ones up to 2 s. A draining edge's
// redirects over HTTP/2 come with GOAWAY too.
//
// # UDP buffers
//
// An edge requests a 32 MiB receive buffer to limit packet loss under load; with CAP_NET_ADMIN it gets that regardless
// of net.core.rmem_max.
package listener
