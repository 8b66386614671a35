// Package packets gives quic-go a UDP socket that costs less when many viewers watch.
//
// With few connections, the socket is a plain one. With many, reads rest for a moment after the
// socket was empty, so that one wake-up serves many packets. Packets to viewers wait for that
// moment as well: short trains to one viewer become one, and a single system call sends them all
// (docs/decisions/0020).
//
// While packets arrive faster than they are handled, they wait in a backlog, by connection. The newest
// come first, so that most viewers have no reason to send theirs again (docs/decisions/0020).
//
// Errors of packets that waited are returned by the next write to the same viewer. The package
// starts no goroutine and keeps no packet after Close.
package packets
