// Package overload measures how much of an edge's capacity is used, admits new viewers in order, limits how many
// wait for a start, and limits requests by client address while the edge is near capacity.
//
// # Detection
//
// An edge is full if it needs more CPU time than it gets and its responses are delayed. Its load is the CPU time that
// it uses, averaged so that a garbage collection does not count. Waiting for a processor (schedstat) adds to it only as
// far as goroutines or packets are late too.
//
// Both are needed, because other programs can slow an edge that uses little CPU time itself.
//
// These alternatives were rejected. The machine's load: it includes harmless low-priority work. /proc/pressure/cpu: it
// does not say which process waits. Run-queue wait alone: a third of the viewers would be rejected while responses
// still take only 6 to 50 ms. Scheduling delay alone: an idle process on a busy machine has it too.
//
// The cost: reading about 20 threads' files each second. Without schedstat, only CPU time counts.
//
// # Admission rate
//
// The edge paces new viewers by four signals: the last second's delays, their average over 16 s, late packets, and
// watchers that answer late. The pace starts low after the edge was full. Retry-After spreads the return of refused
// viewers. Their HTTP/3 connections can close early, since connections lengthen garbage collections.
//
// Two rules keep the pace from holding back a crowd that fits:
//
//   - While the edge uses or waits for less than 60 % of its processors, the pace doubles each second.
//   - The viewers for whom it had room in such a second, within the last 30 s, need no turn. They get in as fast as
//     their sessions open, 16 for each processor at a time, with a pause while packets wait. While they queue, the edge
//     does not become full, and does not remember its delays.
//
// Arrivals are expensive, so a burst of them delays all viewers before the edge detects overload. Most viewers stay, so
// with the first signal alone the audience would grow until a garbage collection delays responses by seconds. The
// average delay shows shrinking headroom but hides peaks, which late packets reveal. But a show sends each part to all
// its viewers at once, so both signals rise long before the processors are used up.
//
// These alternatives were rejected:
//
//   - Only limiting concurrent session openings: the files that follow cost more, and those who watch wait behind them
//     for 2 s.
//   - Adapting to decision latency, like Netflix's concurrency-limits: a slow RPC provider is no reason to refuse
//     viewers.
//   - A fixed rate, or a remembered capacity: both depend on the machine, other programs and the segment length.
//   - Sampling five times a second: a garbage collection looks like overload.
//   - Refusing QUIC handshakes: players learn neither the reason nor other edges, and retry over TCP, which costs more.
//
// The cost: an edge may refuse viewers for seconds after a spike. Above 60 % of its processors, it admits them slowly
// for minutes after a longer one, even if its machine merely paused.
//
// # Thresholds
//
// An edge is full if it uses over 90 % of its processors or of edge.max_egress_bytes for some seconds, if the 95th
// percentile of its goroutines' scheduling delay is 5 ms or more, or if a smaller delay persists. It stays full until
// the load falls below 85 % of these thresholds. An edge with little work of its own is never full, even on a busy
// machine.
//
// If a refusal lists another edge, the watch page tries that one once. Otherwise it waits for Retry-After plus up to a
// second, and backs off to at most 15 s. hls.js uses its own delays.
package overload
