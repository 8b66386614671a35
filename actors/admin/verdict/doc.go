// Package verdict decides whether a node's new release may serve viewers.
//
// A node whose version is new is a Candidate. One other node, its Observer, plays the trial video at it and at an edge that
// is in service, judges the answers, and sends it the verdict. A candidate that hears from no observer runs the same trial
// at itself. It always checks its other roles itself, and follows the Paths that real videos take.
//
// Silence never passes. An observer that finds an edge bad also marks it down for all nodes, so a bad release need not
// cooperate. The package leaves playing to a Player, and going back to the old release to whoever follows the Standing.
//
// A play is 20 requests in a row, so a distant edge needs longer. The candidate measures the round trip to its
// observer, up to 500 ms, and adds 30 of them to the 4 s for which its observer may be silent, and 120 to the deadline
// of a staged release.
package verdict
