// Package packets gives quic-go a UDP socket that uses less CPU under load.
//
// With few connections, it is a plain socket. With many, reads pause briefly after the socket has
// drained, so that one wake-up handles many packets. Writes are batched during that pause: short
// bursts to one viewer are coalesced, and a single system call sends them all
// (docs/decisions/0020).
//
// When packets arrive faster than they are handled, they queue in a backlog per connection. The
// newest are served first, so that most viewers do not retransmit (docs/decisions/0020).
//
// The error of a batched write is returned by the next write to the same viewer. The package starts
// no goroutine and holds no packet after Close.
package packets
