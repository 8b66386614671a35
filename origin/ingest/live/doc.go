// Package live runs shows on an origin (decision 91).
//
// The catalog only knows that a show is running. Its head is here: a broadcast cuts and encrypts what an encoder sends,
// adds each part to the head at once, and each segment when it is stored. Edges follow the head. At the end, the stored
// segments become the video's manifest.
//
// What an encoder sends before the start goes into a rehearsal instead, which only previews can play.
//
// # A rehearsal shares nothing with its show
//
// A rehearsal has its own id, head, keys and segments, and only the manifest of a preview names that id. So no edge, of
// any release, can give a viewer a frame of it. Cutting it off the front of the show would depend on every edge, lease
// and recording honouring that cut.
//
//   - It is not in the content store. Its segments are in an unnamed file, and its keys derive from a secret in memory.
//     Backups, migration, gateways and the check for an older database need no exception, and a crash leaves nothing
//     behind. The price: a rehearsal does not test the bucket.
//   - The start time, "live start" and "video publish" of a show that is no draft are one change in the catalog, which the
//     encoder's connection reads at each key frame. It then goes on as if it had just connected.
//   - A frame counts by when it was sent. After a stall, an uplink delivers old frames late. The origin estimates their
//     age from their timestamps, up to a minute.
//   - The state stays "waiting", because programs rely on the four states.
//   - A stream key is found by its hash, not by the id at its front, since it can move to another show. Only an open
//     show's record admits an encoder. The history of a key only explains refusals and allows the next takeover.
//
// At most 40 rehearsals are stored. If a show's 360p rendition fails or falls 10 s behind, its viewers get the original
// stream for the rest of the show.
package live
