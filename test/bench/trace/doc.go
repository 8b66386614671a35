// Package trace measures leak tracing on real footage (make bench-trace).
//
// BenchmarkCopies uploads a film to an origin, has two wallets save it from an edge and one of them record the watch page,
// and traces ordinary copies of that among 100,000 recorded viewers. It does the same with slides and a screencast.
// BenchmarkMemory reads a copy and one of ten times the length, without a cluster.
package trace
