// Package processors measures how much of the machine's processors a process uses, and lets it run on
// fewer of them while these are enough. Threads that wake each other cost an edge with many viewers a
// third of its processor time (docs/decisions/0020).
package processors
