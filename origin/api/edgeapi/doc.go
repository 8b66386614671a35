// Package edgeapi is the origin's API for other nodes, over mutual TLS. Any node may read blobs
// and the facts of published videos. Only edges may request content keys, consume login nonces, and
// store vouchers, closed sessions and sign-outs.
//
// The origin releases a content key, or a lease on the keys of a file, only for a viewer whom the
// current gate admits (see keycheck.go), and only after the audit line is on disk. The package keeps
// no state of its own; api.go declares the interfaces to the catalog, the blob store and the key store.
package edgeapi
