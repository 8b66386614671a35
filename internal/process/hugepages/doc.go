// Package hugepages moves memory that the process already uses into Linux's transparent huge pages,
// which reduces TLB misses (docs/decisions/0020).
package hugepages
