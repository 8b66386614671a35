// Package upload receives files by tus 1.0, with the extensions creation, creation-with-upload, checksum, expiration
// and termination. A file is the source of a video or, by its media type, an archive (archive.go).
//
// Guarantees:
//   - The length of the file on disk is the offset. It is synced before it is reported to a client, so a killed server
//     resumes where it was. Bytes whose checksum is not verified yet are marked and truncated after a crash.
//   - An upload has one writer at a time. A new request interrupts the one that holds the lock, because the new one
//     is most likely the same creator after a broken connection. If the old one does not stop in time, the answer
//     is 423.
//   - Each upload has its own folder and a random file name without an extension. Nothing that a creator sends
//     becomes part of a path.
//   - Events.Completed is called at least once for every completed upload of a video, also across a restart,
//     unless the upload has ended before.
//   - A video has one upload at a time: a new one ends the earlier one, even while that is being written (end.go).
//   - Upload links and test keys get only a share of the slots and of the disk (guest.go).
//
// The package does not look at the content. The sandboxed probe does.
package upload
