// Package rollouts takes good and bad releases through a cluster with node.staged_upgrades, while browsers and ffmpeg
// watch. The bad releases are this source with one fault each, added by a compiler overlay. Run it with
// `make test-rollouts`.
package rollouts
