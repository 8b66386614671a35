// Package processors measures the CPU usage of the process, and lowers GOMAXPROCS while fewer
// processors suffice. On an edge with many viewers, threads that wake each other cost a third of
// the CPU time.
//
// While batching, the edge adjusts GOMAXPROCS ten times a second to what its load needs. It takes all processors when
// goroutines wait, and for 300 ms when a right may be lost.
//
// With idle processors, Go wakes threads that find no work. The edge uses 0.6 cores with two processors, and 0.4 with
// one. A saturated edge needs all processors, so it gains nothing.
//
// The cost: a failed attempt leaves too few processors for up to 0.2 s. Each change stops all goroutines for
// microseconds.
//
// These alternatives were rejected. Releasing processors at once: an overloaded edge has calm moments too. Always one:
// too few for large machines. Adapting without batching: little to save, and disk waits need a second processor.
// PR_SET_TIMERSLACK saves 10 %, but delays revocations.
package processors
