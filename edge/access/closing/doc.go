// Package closing keeps closed sessions and ended logins closed on every edge, even after a restart
// of any node.
//
// A ticket describes its session completely, so an edge that does not know that the session was
// closed would open it again. A Registry therefore writes each closure to its own disk first, and
// then to the origins, which keep it until the ticket would have expired. It also reads what other
// edges closed: the whole list when it starts, then each new closure within milliseconds. Until it
// has read the list of every origin in the cluster, Await delays viewers whose ticket comes from
// another edge.
//
// Sign-outs have their own room in memory and in the queue, and are sent first. When an origin restarts or takes over a
// shared database, the registry continues where it was, if the origin confirms that position.
//
// A sign-out that no origin accepts is also passed on to every other edge, which sends it to an origin if it can.
package closing
