// Package openingnight runs a ticketed show from the sound check to its recording, with the faults of a bad night.
//
// The chain has blocks and a pool, and its providers limit calls (chain/rpc/rpctest). One buyer each watches in
// Chromium, Firefox and WebKit. The others are simulated: each has connections of its own, and makes the
// requests of the claim page and the watch page. Every frame shows its number, so the test knows what a browser has on
// screen and what the recording holds.
//
// Run it with `make test-opening-night`.
package openingnight
