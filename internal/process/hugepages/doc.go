// Package hugepages moves memory that the process already uses into Linux's transparent huge pages,
// which reduces TLB misses.
//
// Where transparent huge pages are set to madvise, the edge collapses blocks that are mostly resident, while its memory
// hardly grows (MADV_COLLAPSE). This needs Linux 6.1, 4 KiB pages and mincore.
//
// Each packet touches another connection's state. Fewer TLB misses save a tenth of the CPU time.
//
// The cost: a block can take up to a third more memory, and copying it blocks threads for some milliseconds.
//
// These alternatives were rejected. MADV_HUGEPAGE: khugepaged refills memory that Go has released. The setting
// "always": it affects the whole machine, and containers cannot set it.
package hugepages
