// Package packets gives quic-go a UDP socket that uses less CPU under load. With few connections, it is a plain socket.
//
// The error of a batched write is returned by the next write to the same viewer. The package starts
// no goroutine and holds no packet after Close.
//
// # Batching
//
// Batching is on while at least 16 QUIC connections are active, 1,000 packets arrive per second, and the edge sends at
// least 2 KB for each; below that it would only slow small responses. Reads pause for a millisecond, and outgoing
// packets are merged per viewer (UDP_SEGMENT) and leave in one sendmmsg. On a single processor, the whole process
// sleeps for 2 ms, which coalesces quic-go's timers. If a network card rejects segmentation (EIO), packets are sent
// singly. EMSGSIZE is ignored, because quic-go probes the path MTU.
//
// quic-go wakes up to three goroutines per packet, and sends two or three packets at a time. Without batching, waking
// threads takes 28 % of the CPU time, against nginx's 2 %.
//
// The cost: round trips, and revocations during a sleep, take 1 to 2 ms longer. Buffers take at most 0.7 MB per
// processor, for up to eight processors.
//
// These alternatives were rejected. A sender goroutine, blocking writes, SO_REUSEPORT, smaller batches, fewer timers,
// batching small responses: no gain. Sleeping for 3.5 ms saves 4 %, but slows segments by 5 %.
//
// # Limits of quic-go
//
// Only quic-go can remove the following limits of its release 0.67. A fork without the first three saves 7 %, too
// little to maintain it, and still needs 1.10 (1.00–1.18) times nginx's CPU time. The rest is spread over packing,
// encrypting and acknowledging packets.
//
//   - The pacer allows bursts of 10 packets.
//   - A system call sends at most 20 KB, although the kernel takes 64.
//   - Each connection has a separate sender goroutine.
//   - Streams copy their data (4 % of the CPU time), and each request grows a new stack (2 %).
//   - Raising the stream limit after each request takes two of a small request's five datagrams.
//
// # The backlog
//
// It serves acknowledgements first, and then the newest packets. After reading 32 packets per processor without
// emptying the socket, the edge moves waiting packets into a backlog for each connection (Linux only). The reader
// yields after eight connections. Up to 256 new connections can queue behind quic-go's accept queue of 32. Packets that
// wait 5 ms count as late, which is a signal of overload.
//
// In a FIFO queue, once the wait exceeds QUIC's retransmission timeout, both sides repeat everything. Traffic triples,
// and the edge stays behind long after the cause, such as a garbage collection, has gone. Acknowledgements are cheap,
// and while one waits, the edge retransmits the response. With the newest first, most requests do not wait at all, so
// they are not repeated.
//
// The cost: while the edge is behind, packets are copied twice, and some viewers wait longer.
//
// These alternatives were rejected. Only a larger socket buffer: with 5,000 to 6,000 viewers, recovering from a 3 s
// pause takes 25 s. Newest first for acknowledgements too: recovering from 4 s of CPU contention takes 4 to 9 s instead
// of 2. Dropping old packets: retransmission can take seconds. Promoting a connection with each packet: duplicates
// would compete with fresh requests.
package packets
