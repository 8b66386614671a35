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
//
// # What counts against a release
//
// The trial video passes after 200 requests with at most one failure. It fails after five failures among the last 200
// requests, in more than one burst, while the old edge has at most one. The same share of internal errors (500) for
// real viewers fails it too, except while the edge's calls to other nodes fail. Timeouts are inconclusive while the
// candidate is starved of CPU time, or while the observer is and there is no old edge.
//
// For real videos, the origin picks a random segment of the newest public video and of the newest gated one, among the
// last 100 videos. It reads them first, so that a damaged video cannot fail a release. The checks run before the
// verdict, and every 2 s until the node is proven. The release fails if:
//
//   - 3 of the last 12 checks fail, over at least 3 s, while an old edge succeeds. Without an old edge, and at an
//     origin, this applies only until the first success.
//   - A quarter of a video's key requests from real viewers fail, or nine in ten of its sessions, at least 5 times,
//     while at most 5 % fail at old edges.
//   - Before a rollout's commit, key requests have failed at that rate since a new origin started, or a new edge gets
//     no key of a video at all.
//
// # Who observes
//
// An origin or a DNS server observes an edge, else another edge, if possible in the same region. It tries the edge's
// public address, then the node's advertised host with the port of edge.addr. If edges share a public URL, it uses only
// the latter.
package verdict
