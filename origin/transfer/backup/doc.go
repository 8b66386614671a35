// Package backup copies a running origin into an encrypted archive in a folder or a bucket, checks
// such archives, and restores an origin from them.
//
// An archive holds the backups of any number of origins. Each backup lists groups: the blocks of one
// video, the rows of one database, or the node's files. The data of a group is in parts of some
// megabytes, whose names are a keyed hash of their content, so a part that exists is never sent
// again, also after an interruption. docs/formats.md describes the objects.
//
// Whoever owns the folder or bucket sees the number, sizes and times of objects. They cannot read or
// change one without being noticed, but they can delete objects.
package backup
