// Package upstream is an edge's client for other nodes, over HTTP/2 and mutual TLS. It gets blocks,
// facts about videos and content keys from origins, which also record used login nonces, and blocks
// from the other edges of its region. If a node fails, the client tries another one.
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
package upstream
