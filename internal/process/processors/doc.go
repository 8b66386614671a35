// Package processors measures the CPU usage of the process, and lowers GOMAXPROCS while fewer
// processors suffice. On an edge with many viewers, threads that wake each other cost a third of
// the CPU time (docs/decisions/0020).
package processors
