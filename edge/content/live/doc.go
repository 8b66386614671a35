// Package live follows the shows that this edge's viewers watch, and relays them to the other edges of its region.
//
// # A show's bytes cross to each region once
//
// Every edge follows a show's head at the origin, so no playlist depends on another edge. Only the relay, the region's
// first edge for the show's id, gets the parts' bytes in that stream. The others get their CIDs, fetch the bytes from the
// relay and verify them (decision 121).
//
// An edge that is asked for parts, or has lost its relays, changes to a stream with bytes, and back when that ends.
// Meanwhile it fetches parts from the origin by their CIDs.
package live
