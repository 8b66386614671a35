// Package openingnight runs a ticketed show from the sound check to its recording, with the faults of a bad night.
//
// The chain has blocks and a pool, and its providers limit calls (chain/rpc/rpctest). One buyer each watches in
// Chromium, Firefox and WebKit. The others are simulated: each has connections of its own, and makes the
// requests of the claim page and the watch page. Every frame shows its number, so the test knows what a browser has on
// screen and what the recording holds.
//
// Run it with `make test-opening-night`.
//
// # The night
//
// There are one origin, three edges and two providers. After a sound check, 285 of 300 buyers claim their links within
// a minute, and wait, divided among the edges as by DNS. The show starts. Then the watcher's provider hangs, and the
// other 15 claim at that moment. An edge freezes, the encoder returns with another size, frame rate and sound, and an
// order is refunded.
//
// # What must hold
//
//   - Each buyer gets one pass, and reaches the end without a reload. The browsers keep their sound, and end on a
//     frame of the last segment.
//   - The refunded buyer is stopped, and refused by both remaining edges.
//   - The recording has both parts of the show without a missing stretch, and nothing of the sound check.
//   - The analytics have 300 plays, one cut-off, the refusals that the viewers got, and the watch time that the living edges
//     delivered.
//   - With TIMED=yes: the provider's death suspends nobody, a pass takes at most a minute, and a gap in the picture at
//     most 15 s.
//
// The logs of the nodes and the browsers go to test/artifacts/opening-night. FLAGS="-buyers 100 -rush 20s" makes the
// night smaller, -edges 1 puts everybody on the edge that dies, and ENGINES chooses the browsers.
package openingnight
