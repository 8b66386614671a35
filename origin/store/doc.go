// Package store is the origin's content store. It stores data under the hash of its content. Only
// this package and internal/net/ipfsgateway import boxo, so that it could be replaced.
//
// It uses the profile unixfs-v1-2025 (IPIP-499): CIDv1, sha2-256, raw leaves of 1 MiB, 1024 links
// per node. A blob of up to 1 MiB is a single raw block, for which any IPFS tool computes the same
// CID. A larger blob is a UnixFS file whose leaves are fetched one by one.
//
// The videos that stored a block are its holders. Dropping a video deletes the
// blocks that no other video holds. Writes are durable when a call returns. The store serves any
// block to any caller; who may read a video is decided elsewhere.
//
// A database can be behind its content: a restored dump, a branch, a promoted standby. History detects that, and
// objects leave a bucket only a day after their last reference, and never during a Hold.
package store
