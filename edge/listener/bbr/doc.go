// Package bbr is the congestion controller of HTTP/3. It measures a path's bandwidth and shortest round trip, sends
// at that bandwidth, and keeps at most about twice their product in flight. A few percent of random loss barely slow it.
//
// It reads no clock and knows nothing of QUIC. Its memory is fixed: what it needs to know of a packet is in a note
// that the sender keeps with that packet.
//
// # Phases
//
//	startup → drain → cruise → probeUp → probeDown → cruise …
//
// Heavy loss leads to backOff, and from there to probeUp. After five seconds without a pause, probeRTT interrupts any
// phase.
//
// # Where it differs from draft-ietf-ccwg-bbr
//
// The sampling of rates, the allowance for bunched acknowledgements and probeRTT follow the draft. The short cycle of
// probes is that of the original BBR, because a segment is over long before the draft's next probe.
//
//   - Loss is heavy from 10 % instead of 2 %. Below that, the sender slows down only while it also sees a queue.
//   - Rounds that include a pause do not age the estimate.
//   - Any pause in the last five seconds replaces probeRTT, so a player that keeps up never meets that phase.
//   - Bursts last 4 ms instead of 1 ms, which saves CPU time.
//
// # Metrics
//
// A connection counts in streamgate_edge_quic_* once it has carried 100 KB, which leaves out health checks, and is
// sampled about every 5 s while it carries video. Small segments and the parts of shows do not fill a fast connection,
// so its capacity may exceed its delivery rate.
package bbr
