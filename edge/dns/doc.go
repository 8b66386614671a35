// Package dns is the authoritative DNS server of the cluster's zone. It answers with the edges that
// are best for the viewer's network.
//
// # Serials, starts and limits
//
// The SOA serial is the newest node's start time, so a server with a lower serial has lost contact with the cluster. A
// starting server answers SERVFAIL for unknown names until it sees another node (for 5 s if it is the first), so that
// resolvers ask another server.
//
// UDP answers are at most 1,232 bytes.
//
// A server accepts 1,000 TCP connections, and one address can take a quarter of the free ones. They close after 10 idle
// seconds.
package dns
