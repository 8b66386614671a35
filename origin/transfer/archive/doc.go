// Package archive exports videos as CAR archives and imports them.
//
// The root of an archive is a UnixFS folder with `video.json` (title, gate, manifest), `content` (the folder that the
// manifest names) and optionally `keys.sealed`. The content is encrypted, and the keys are sealed to the master key of one
// origin, so an archive may be stored anywhere.
//
// An import checks everything before it creates a video: the blocks against their CIDs, the manifest against the content,
// the playlists against the manifest and the keys against the segments. Until then the blocks belong to a temporary owner,
// and a failure leaves nothing behind. Imported videos are not published.
//
// An archive arrives in one request (Archiver.Import) or as a resumable upload that the Inbox imports on request. An
// interrupted upload or import can be resumed: the upload stays until the import has ended.
//
// # Resuming
//
// An archive is a tus upload without a video. The client identifies it by its size and the hash of its beginning and
// end, so it stores nothing.
//
// Sealed keys differ each time, so the origin remembers the last 16 sets to resume exports.
//
// Uploads already have durable offsets, a single writer, quotas, disk reservations, expiry and ownership, and work with
// any tus client.
//
// A plain POST with an offset would duplicate all that. Exchanging blocks would store
// unchecked data, reveal which blocks the origin has, and need a special client.
package archive
