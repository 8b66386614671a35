// Package origins tests three origins that share PostgreSQL and a bucket, each on a machine of its own. Origins,
// the database and the bucket are killed, frozen and cut off at random while creators upload and viewers watch. Run
// it with `make test-origins`.
package origins
