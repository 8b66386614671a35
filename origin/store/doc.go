// Package store is the origin's content store. It stores data under the hash of its content. Only
// this package and internal/net/ipfsgateway import boxo, so that it could be replaced.
//
// It uses the profile unixfs-v1-2025 (IPIP-499): CIDv1, sha2-256, raw leaves of 1 MiB, 1024 links
// per node. A blob of up to 1 MiB is a single raw block, for which any IPFS tool computes the same
// CID. A larger blob is a UnixFS file whose leaves are fetched one by one.
//
// The videos that stored a block are its holders. Dropping a video deletes the
// blocks that no other video holds. Writes are durable when a call returns. The store serves any
// block to any caller; who may read a video is decided elsewhere.
//
// A database can be behind its content: a restored dump, a branch, a promoted standby. History detects that, and
// objects leave a bucket only a day after their last reference, and never during a Hold.
//
// # When the database is behind
//
// After changes, the leader writes a random mark into the database and then into the object "owner". Deleting a row
// leaves a tombstone in the same transaction.
//
// Each writing transaction also inserts a witness row. Every second the leader increments a counter, and reads it
// together with the new witnesses. If either is missing, commits were lost. Each new leader resets the feeds, because
// positions and versions may be reused. The lease's epoch grows by a random step, so a lost takeover cannot give two
// nodes the same one.
//
// A copy has every row, so the evidence must be outside the database. A counter is not enough, since a branch can catch
// up. Counting renewals of the lease misses a commit that is lost between two of them. The hold is in the bucket so
// that it binds every copy, and can be released without the leader.
//
// These alternatives were rejected. WAL positions and transaction ids: a promoted standby reuses both, and a dump has
// neither. A mark before each acknowledgement: every write would need the bucket.
//
// The cost: one more row per transaction, at most one PUT every 5 s and one per video, and a day of storage for deleted
// content. A copy of an idle database is indistinguishable until either side changes.
//
// # When the bucket is behind
//
// A replica of the bucket can lack objects whose rows exist. Marks carry their time, which gives its lag. FindMissing
// lists what it lacks, and storing such a block again replaces its object.
//
// # Rows and objects
//
// The first byte of a row of "content" says where its block is: above 4 KiB, under blocks/ in the bucket. The bucket
// also has uploads/<id>/record and uploads/<id>/from-<offset>. Its object "owner" names its database and its latest
// mark, and "hold" suspends deletion. A data folder has these two among the rows "owner" of its database "blobs". Rows
// t/<object> of "content" are tombstones, kept for a day or until a hold ends.
//
// The rows "database" also have up to 16 periods without a mark that await a sweep. With a data folder, there is a row
// deleted/<video> for each deletion. In PostgreSQL, there is an empty row witness/… for each recent commit.
//
// "streamgate doctor" deletes leftover probes/<random> objects that are over an hour old.
//
// # When the mark changes, and the sweep
//
// The mark changes within about 5 s of a creator's or an operator's change, before content is stored, before a video
// counts as packaged, and at a clean stop. Viewers' activity never changes it.
//
// The leader deletes at most 1,000 objects every 10 s, logs "unreferenced objects deleted", and counts them in
// streamgate_store_deleted_objects_total. The daily sweep looks for objects that the database does not know, with one
// query per 1,000 objects, and logs "bucket swept".
//
// The sweep puts deletion on hold if it finds many unknown objects (docs/shared-origins.md). A single one is enough if
// release 0.2 or older may have stored it: the bucket has no mark, or the object is over 30 s newer than the mark that
// the leader found.
package store
