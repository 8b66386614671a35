// Command viewers measures an edge, its origin and a separate watcher while viewers watch over
// HTTP/3. Each has its own connection and session and behaves like an HLS player: playlists and an
// init segment, then segments and keys whenever its buffer has room, in a loop.
//
// By default, segments have only a few kilobytes, so that the edge admits thousands of viewers. The
// cluster is measured idle, with all of them, and with a tenth of them. With -bitrate, segments have
// a real size, and the benchmark finds the audience that plays without stalls.
//
// It needs its own network namespace: start it with test/bench/run.sh.
//
// # Method
//
// A viewer keeps 10 s of video in its buffer, and stalls if that runs empty. It retries after a refusal. Like Chromium,
// it repeats a request once over a new connection if the edge closed the old one without an answer.
//
// A run takes under 5 minutes, and fails if it misses a target:
//
//  1. Idle: 500 wallets sign in, the edge caches the video, and the cluster is measured for 15 s without viewers.
//  2. Arrivals: up to N=10000 viewers arrive within 80 s. While 2 % of them are waiting for admission, no more arrive,
//     as if they were sent to other edges.
//  3. All: once the origin has stored the events of the arrivals, the admitted viewers are measured for a minute.
//  4. A tenth: the others close their sessions. Once the origin has stored that, the rest are measured for a minute.
//
// A minute covers two lease renewals and one report of statistics. CPU time comes from the scheduler's clock. The
// origin's writes are the bytes and commits in its databases' write-ahead logs, with one sync for each commit. The
// output also has the kernel's count, which is in whole pages and so much larger. The origin collects garbage before
// each measurement, so none includes Go's periodic collection.
//
// The handler's time for keys is from Server-Timing. The viewer's time adds QUIC on both sides, and waits for a core.
//
// With -bitrate, the benchmark uploads 720p noise, which the origin encodes at that rendition's limit. Up to 500
// viewers per core arrive, with a pause whenever those inside fall behind. An audience counts if it plays for a minute
// without a stall, and at most 5 % of its segments take longer to load than to play. Otherwise a tenth of the viewers
// leave, and the minute starts again. Step 4 is left out.
//
// A viewer's cost is the difference between steps 3 and 1, divided by the audience. Viewers share the 500 wallets
// (-wallets), and a watcher rechecks each wallet once. An arrival is measured with the first viewers, who have a wallet
// each and are not refused, less the cost of idling and watching meanwhile.
//
// Short run: N=1000 FLAGS="-join 20s -run 20s". Its ratios of writes mean little, because it covers no whole periods.
// With -pause, the p95 targets are missed.
package main
