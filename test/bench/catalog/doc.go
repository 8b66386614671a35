// Package catalog measures an origin with 100,000 videos, in its embedded database and in PostgreSQL, and a takeover:
// `make bench-catalog`.
//
// Titles have 5 and descriptions 20 words from a vocabulary of 30,000, and keys include their audit entry. For the
// takeover, each video also gets the transcoding plan of ten minutes of 1080p, about 5 KB, and a proxy adds 1 ms to
// each of the standby's queries and counts them. The edge is asked for a video that it did not know. The swept folder
// has one object for each video; a remote bucket would add the time to list it.
package catalog
