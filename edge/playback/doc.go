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
package playback
