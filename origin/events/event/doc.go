// Package event is an origin's durable event stream: what happened to its videos and their viewers in the last 30
// days. The API, webhooks and the activity page all read it.
//
// Events come from edges (from_edges.go) and from the catalog (follow.go). Both retain an event until Append has
// written it, and Append deduplicates by key, so each event is stored exactly once.
//
// Events are ordered by their arrival at the origin. An edge that was disconnected for an hour appends its events
// at the end, so a reader that resumes after its last event misses none.
//
// # Design
//
//   - The database is separate, so that ten thousand revocations cannot delay the audit writes that content keys wait
//     for.
//   - Sessions never block: they enqueue in memory, and a goroutine writes hundreds of receipts and events per sync.
//   - A webhook is a cursor, so a receiver that is down costs nothing. Only events that a working receiver rejects are
//     stored separately. Signing (Standard Webhooks 1.0) takes 15 lines, so it needs no library.
//   - Statistics are sums per video and minute, so they do not reveal who watched which part. Viewers are counted with
//     daily HyperLogLog sketches, which can be merged and reveal no wallet.
//   - Erasing a wallet scans the audit log: erasing is rare, and an index would add a write to every key request.
//
// These alternatives were rejected. A message broker: another server. Statistics by the players' session ids: those
// would have to be stored.
//
// The cost: a third database on origins, with some 50 MB of memory.
package event
