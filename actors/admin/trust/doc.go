// Package trust replicates the cluster's trust record: which nodes were removed, and the drains and weights that
// operators have ordered.
//
// Copies can be merged in any order: removals only grow, and the later of two orders wins. Every node keeps one in a
// Store on disk. Only origins change the record and send it: an origin sends each change to all nodes, and retries
// until they acknowledge it. A starting node fetches it from the origins. If none answers, it takes other nodes' word
// for its own orders until one does.
//
// The record also has the latest promotion of each shared database. Any node passes that on to an origin which still
// leads the replaced copy.
package trust
