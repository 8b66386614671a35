// Package backup copies a running origin into an encrypted archive in a folder or a bucket, verifies such
// archives, and restores an origin from them.
//
// An archive holds the backups of any number of origins. Each backup lists groups: the blocks of one video, the
// rows of one database, or the node's files. A group's data is split into parts of a few megabytes, named by a
// keyed hash of their content, so an existing part is never uploaded again, even after an interruption.
// docs/formats.md describes the objects.
//
// The owner of the folder or bucket sees the number, sizes and times of objects, and can delete them. They cannot
// read an object, and any tampering is detected.
//
// # Design
//
// As in restic, there is one random key, content-addressed parts make backups resumable, and only unreferenced objects
// are deleted. The grace period for concurrent backups is kopia's idea, and snapshots without a pause are etcd's.
//
// A part belongs to one video. Videos have separate keys, so deduplication would gain little. The largest video bounds
// the memory, a missing object identifies its video, and a deleted video frees its objects.
//
// Blocks are copied first, which can take hours, then a snapshot of the rows, then new blocks. So every video has its
// blocks, and no write waits.
//
// The backup's key is encrypted with age, so the standard tool can open it. Parts are not, because age would not detect
// swapped files.
//
// Pruning deletes a backup's record before its parts, so a backup that is listed is complete. If a deletion is refused,
// the parts' index stays, and the next pruning finds it. StreamGate does not extend locks, which would cost a request
// for every object of every backup.
//
// The cost: identical blocks of two videos are stored twice. Frequent caption changes leave partly used parts until the
// video is deleted.
//
// # Prompt backups
//
// A change that a restore must not undo prompts a backup. That is an ordinary backup, which trusts the last one instead
// of comparing the archive, and prunes nothing. It replaces the prompt backup before it, and does not postpone the next
// regular one. A journal of revocations would be smaller, but each kind of change would need code to replay it.
//
// The cost: each reads all rows and the hashes of all blocks, and waits for new videos to be sent.
//
// # Shared origins
//
// The leader makes ordinary backups. Catalog and events are each read in one repeatable-read transaction without a time
// limit, which costs PostgreSQL disk space but blocks no write. Uploaded files are retained meanwhile, because the rows
// may say that they await transcoding.
//
// An origin deletes objects that its database does not know. So the object "owner" names the bucket's database, and an
// origin with any other database refuses to start. It also refuses a bucket with unknown content and no owner, except
// during a restore. A restored database keeps its name; a copy made with --data gets a new one, because the original
// may still run.
//
// The tools of PostgreSQL and S3 work too, but they copy two systems at different times, omit the node's keys, and
// cannot restore to an embedded origin in an emergency.
//
// The cost: a restore uploads all content again.
package backup
