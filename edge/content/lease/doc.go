// Package lease keeps the content keys of the videos that this edge's viewers watch, so that a
// request for a key needs no origin (decision 80).
//
// A lease covers one file under one gate. The Store gets it with the proofs of one session, renews
// it halfway through its term with those of any active session, and drops it soon after the last
// one has left. Keys are only ever in memory. If the video's origin stops answering, they are served
// for Config.Grace from its last answer.
//
// A session gets a leased key only if its own login and proof pass the checks that an origin makes
// for a single key. In any doubt, the Store requests that single key, and the origin decides. The
// session's state and pace are left to the caller.
package lease
