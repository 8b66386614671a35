// Package remux joins the stored segments of a packaged video into one decrypted MP4 file, without re-encoding. The file
// has the largest H.264 rendition and all audio renditions.
//
// It is an ordinary MP4 and not a fragmented one, because many players and editors cannot seek in those. The manifest
// alone determines its layout:
//
//	ftyp
//	mdat   the samples of each segment, padded to the stored size, in the order of time; then the catch-up area
//	moov   the index of all samples
//	free   pads the index to an estimate
//
// So the size is known before a segment is read, and a reader can start anywhere. In memory are one segment and the
// index, which takes about 2 MB an hour.
//
// The file of an excerpt has the segments around it, and an edit list that selects its frames and its sound exactly.
// What the edit list hides is still in the file, so it is only fit to be transcoded.
package remux
