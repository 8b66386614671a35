// Package server is the HTTP server for viewers. It joins the listener, sign-in, playback and the
// watch page, and implements the viewer API for sessions and videos.
//
// # Ranges and Server-Timing
//
// One byte range is supported. Several ranges, or other units, get the whole object; an unsatisfiable range gets 416.
//
// Server-Timing has the access check (decide;dur=), the source (cache;desc=) and a fetch's time to first byte (dur=).
// For a key, key;dur= is the whole time at the edge, including any wait for its turn or for an origin.
package server
