// Package migrate moves an origin from its data folder to a PostgreSQL database and a bucket, which several
// origins can share, while it is in use.
//
// Move first copies everything and compares it, which can take long, and then what has changed meanwhile. For the
// last changes it lets all writers wait. Once they are compared too, it calls Origin.Commit, and the writers go on in
// the destination. If anything fails before that, the origin stays what it was. A later Move continues.
//
// Blocks are compared by their hashes, rows by all their bytes, and uploads by their bytes, record and offset.
package migrate
