// Package trust replicates the cluster's trust record: which nodes were removed, and whether the upgrade
// from the first release, which has no such record, is finished.
//
// The record only grows, so copies can be merged in any order. Every node keeps one in a Store on disk.
// Only origins change the record and send it: an origin sends each change to all nodes, and retries
// until they acknowledge it. A starting node fetches it from the origins.
package trust
