// Package monitoring runs a cluster with a trace collector and checks what operators get to see. It
// also saves the metrics of the nodes for the tests in queries.
package monitoring
