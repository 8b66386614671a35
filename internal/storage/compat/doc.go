// Package compat keeps stored records compatible between releases: Check rejects records of a
// newer format, and Rewrite keeps the JSON fields that this release does not know. Hold keeps new
// formats off while a rollout can be undone. docs/formats.md lists the records.
//
// # How to add a field
//
//   - Stored JSON: use omitempty, and rewrite records with Rewrite, which preserves unknown fields.
//   - JSON between nodes: messages without the field must keep their meaning. Its name must be new in the whole
//     request, because origins of release 0.1 reject unknown fields and edges then retry without any field of that
//     name. The creators' API always rejects unknown fields, to catch typos.
//   - Protobuf: follow the rules in proto/README.md.
//   - Receipts: add it to model.Receipt before More. Release 0.1 cannot verify new fields, so write none while it is in
//     use.
//   - Gates: older nodes will reject the gate. Say so under Required actions in the changelog.
//
// # How to add a bucket
//
// List it in origin/transfer/migrate/buckets.go and say whether its rows belong to the origin or to the node.
// streamgate migrate moves only the origin's. Give it a limit (an age, a count or a quota) and a row under "Stored
// data" in docs/formats.md. test/arch fails if a bucket is missing from either list.
//
// # How to change a format
//
// Prefer a new field. Otherwise, first publish a release that reads both formats (Bucket.WithFormat) and writes the old
// one. The next release writes the new one, so nodes can always roll back by one.
//
// Write the old format until Enabled reports the new one. Before the commit, kv refuses rows of a newer format, and
// origins refuse gates with a key that is not in the list "released" (internal/model/gate/storable.go).
package compat
