// Package trust keeps the record that all nodes share about each other: which nodes were removed, and
// whether the upgrade from the first release, which has no such record, is finished.
//
// The record only grows, so copies can be merged in any order. Every node keeps one in a Store on disk.
// Only origins change the record and send it: an origin sends each change to all nodes, and repeats it
// until they confirm. A node that starts asks the origins.
package trust
