// Package migrate moves a running origin from its data folder to a PostgreSQL database and a bucket, which several
// origins can share.
//
// Move first copies and verifies everything, which can take a long time, and then catches up with the changes made
// meanwhile. It pauses writes to copy and verify the last changes, calls Origin.Commit, and resumes writes at the
// destination. A failure before the commit leaves the origin unchanged, and the next Move resumes the copy.
//
// Blocks are verified by their hashes, rows byte by byte, and uploads by their bytes, record and offset.
//
// The commit writes moved.json. A crash before that file exists leaves the old data in use, and afterwards the new. The
// command updates the configuration, which belongs to root, but the node does not depend on that. A marker row keeps
// other origins from leading a partial copy, and lets an interrupted migration resume.
//
// Only one process can open the databases, and an offline copy interrupts viewers. For a stopped origin, the command
// runs the same code.
//
// These alternatives were rejected. Dual writes: a slow or failing bucket would affect creators. Restoring a backup:
// later changes would be lost.
//
// The cost: each write takes a normally uncontended lock. Afterwards, uploads are fetched from the bucket, and current
// transcoding restarts.
package migrate
