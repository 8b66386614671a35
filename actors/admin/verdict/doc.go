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
// candidate is starved of CPU time, or while the observer is and there is no old edge. An answer that takes over 2 s is
// a failure. A trial is also inconclusive while viewers fill the edge.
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
//
// # Which versions get a trial
//
// trial.json in the data folder records the last two versions that passed. Any other version gets a trial, as does a
// version that failed or got no verdict.
//
// A new node has no such record, so it compares itself with the nodes in service (an edge only with edges). It skips
// the trial if there are none, or if one of them runs its version and that version has failed nowhere.
//
// A trial that failed only with errors is retried after a minute, with exponential backoff up to 16 minutes.
//
// # Other roles, and viewers during a trial
//
// An origin must accept the admin token at GET /v1/whoami, and refuse a caller without one. A watcher must admit a
// wallet that is on an allow list, and refuse one that is not. A DNS server must answer with the SOA record of its
// zone. Each needs 20 successes.
//
// Every node must also be ready, apart from problems with chains, storage, its machine or other nodes.
//
// An edge tests itself if its observer cannot connect over TCP or UDP, and could not before the upgrade either.
//
// When a release fails after it has passed, the edge closes all connections, which cuts the responses under way. During
// a trial, a CDN's requests are never redirected: they wait or get 503.
package verdict
