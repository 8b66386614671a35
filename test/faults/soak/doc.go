// Package soak runs a cluster under load for a long time and checks that it does not grow. A
// thousand viewers watch, come and go, while passes are taken away and given back. `make soak
// T=10m`.
package soak
