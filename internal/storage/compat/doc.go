// Package compat keeps stored records compatible between releases: Check rejects records of a
// newer format, and Rewrite keeps the JSON fields that this release does not know. Hold keeps new
// formats off while a rollout can be undone. docs/formats.md lists the records.
//
// # How to add a field
//
//   - Stored JSON: use omitempty, and rewrite records with Rewrite, which preserves unknown fields.
//   - JSON between nodes: messages without the field must keep their meaning. The creators' API rejects unknown fields,
//     to catch typos.
//   - Protobuf: follow the rules in proto/README.md.
//   - Receipts: add it to model.Receipt before More.
//   - Gates: the previous release rejects the gate, so gate.Storable refuses it until the commit.
//
// # How to add a bucket
//
// List it in origin/transfer/migrate/buckets.go and say whether its rows belong to the origin or to the node.
// streamgate migrate moves only the origin's. Give it a limit (an age, a count or a quota) and a row under "Stored
// data" in docs/formats.md. test/arch fails if a bucket is missing from either list.
//
// # How to change a format
//
// Prefer a new field. If the previous release would misread or drop what a feature stores, give those rows the next
// format (Bucket.WithFormat), raise Reads and WritesAfterCommit, and add the format to docs/formats.md. Raise Writes
// one release later.
//
// The feature needs no check of its own: until the commit, kv refuses every row of a newer format with ErrHeld.
package compat
