// Package upgrade upgrades a running cluster of the first release node by node, in both orders,
// while viewers watch. Run it with `make test-upgrade`.
package upgrade
