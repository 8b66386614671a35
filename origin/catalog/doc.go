// Package catalog is the origin's database: the videos, their series and uploaded captions, the feed that informs edges
// about changes, the audit log, the answers stored for Idempotency-Keys, used nonces, and closed sessions.
//
// Every acknowledged write is on disk (open the database with Sync). Writes to a video are fenced:
// a write whose epoch is older than the stored one, or whose version differs, fails with Conflict.
// So a node that has lost ownership of a video cannot overwrite the new owner's changes. Each feed
// entry is written in the same transaction as its change.
//
// The progress of a transcode is not stored here, because it changes twice a second and may be
// lost.
//
// # Lists read no manifests
//
// Gates, titles and list filters are indexed in memory, in under 1 KB per video. Posters are decoded from the first few
// hundred bytes of the manifest, and blurred posters are stored when made. The last day's counts
// (origin/events/activity) are running sums.
//
// A manifest has 2 MB for two hours of video, and reading those of 10,000 videos takes 45 s.
//
// These alternatives were rejected. A copy of the poster in the video's row: stale once an older release replaces the
// file. An SQL database for lists: a second catalog, which can diverge after a crash. Caching answers: each change
// would have to find its lists.
//
// The cost: the fields of model.Manifest must keep their order, which TestPicturesAreThoseOfTheVideo checks.
//
// # A new leader serves before its index is loaded
//
// A shared origin starts with only the ids of its videos, and answers look-ups such as an edge's at once. It loads the
// rows in the background, a thousand for each query and three queries at a time, without parsing their transcoding
// plans. Lists and writes wait for that. The words for searches are indexed last, in small steps, and only searches
// wait for them.
//
// Edges wait ten seconds for an origin, and the lease takes five of them. The time to read the rows grows with the
// number and the length of the videos.
//
// These alternatives were rejected. An index that standbys keep warm: the feed has only what concerns edges, so they
// could not tell what else has changed. A stored copy of the indexed fields: an older release would not update it.
//
// The cost: if the database fails during the load, the role starts again.
package catalog
