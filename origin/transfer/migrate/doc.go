// Package migrate moves a running origin from its data folder to a PostgreSQL database and a bucket, which several
// origins can share.
//
// Move first copies and verifies everything, which can take a long time, and then catches up with the changes made
// meanwhile. It pauses writes to copy and verify the last changes, calls Origin.Commit, and resumes writes at the
// destination. A failure before the commit leaves the origin unchanged, and the next Move resumes the copy.
//
// Blocks are verified by their hashes, rows byte by byte, and uploads by their bytes, record and offset.
package migrate
