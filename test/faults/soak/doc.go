// Package soak runs a cluster under load for a long time and checks that it leaks neither memory nor
// goroutines. A thousand viewers open, play and close sessions while passes are revoked and minted
// again. Run it with `make soak T=10m`.
//
// From minute 5, when as many sessions end as begin, each node's live heap is sampled every 10 s, after a garbage
// collection. The test fails if goroutines or resident memory grow, or if the medians of the first and last third
// differ by more than 1 MiB plus 512 bytes per session. Compare the profiles in test/artifacts/soak with go tool pprof
// -diff_base.
package soak
