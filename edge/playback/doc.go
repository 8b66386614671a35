// Package playback serves what a player requests with its ticket, under /play/{ticket}/: playlists,
// segments and keys.
//
// Every request takes the same steps, in the order of handler.go: parse the path, find the session,
// check that it may watch now, locate the file, send it. No step sends a message to an actor: a
// ticket leads to an immutable grant, and the bytes come from the cache. Finally, outcome.go
// records the outcome and writes any refusal.
//
// When the grant ends, the response in progress is cut, even if it is waiting for a viewer who has
// stopped reading.
//
// With a CDN, playlists name the media segments there, and Pull serves them to it without a ticket.
//
// # Content steering
//
// Browsers get other edges as pathways in the master playlist, because Shaka and video.js do not support pathway clones.
// Clones use PER-VARIANT-URIS, because HOST cannot contain a port. The watch page does not use steering: it is notified
// before draining, detects failures sooner, and picks an edge per request.
//
// # Players that need another form
//
// GStreamer 1.22 (and, judging by the source, later releases) decrypts a separate init segment even though it is not
// encrypted, and then corrupts the next segment or crashes. Chromium's built-in player cannot play a separate init
// segment either. With a Content-Length, VLC 3 detects a segment's end too late and parses the padding as a box of
// about 100 MB.
//
// An edge can prefix a segment without re-encrypting it, because AES-CBC needs only the previous block: the prefix ends
// in a free box whose last encrypted block is the segment's IV. To encrypt the prefix, the edge fetches the key as for
// the viewer, and keeps it in memory for up to 30 s.
package playback
