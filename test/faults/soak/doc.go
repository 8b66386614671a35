// Package soak runs a cluster under load for a long time and checks that it leaks neither memory nor
// goroutines. A thousand viewers open, play and close sessions while passes are revoked and minted
// again. Run it with `make soak T=10m`.
package soak
