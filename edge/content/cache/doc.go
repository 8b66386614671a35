// Package cache keeps segments on an edge, in memory and on disk, and fetches missing ones.
//
// One fill serves any number of readers, who get the bytes as they arrive. The cache keeps only
// bytes whose hash matches their CID: a fill with wrong bytes fails all its readers before their
// last byte. The bytes are ciphertext, the same for all viewers, so the cache knows nothing about
// sessions. Callers check the right to watch first.
package cache
