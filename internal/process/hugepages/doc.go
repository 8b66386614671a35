// Package hugepages moves memory that the process already uses into Linux's transparent huge pages, which
// saves the processor from translating many addresses (docs/decisions/0020).
package hugepages
