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
package backup
