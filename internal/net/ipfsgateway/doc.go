// Package ipfsgateway is a trustless IPFS gateway. Clients request a CID, get the block
// (`?format=raw`) or a CAR with everything below it (`?format=car`), and verify the hashes. It
// wraps the gateway handler of boxo; only this package and origin/store import boxo.
//
// The gateway serves only what its Blocks return. It never fetches blocks or resolves names for a
// client. Responses are never web pages or images, so a browser does not show them as content of
// this site. There are limits for each address, for each response, and for all responses
// together.
//
// # Supported parts of the specification
//
//   - Raw blocks and CARv1, by format (which takes precedence) or Accept, with CIDs in any base and the probe bafkqaaa.
//     CARs omit identity CIDs.
//   - dag-scope (block, entity, all), and paths below a CID with their proof blocks.
//   - entity-bytes, also from the end. Unlike in boxo, it implies dag-scope=entity.
//   - order (dfs, unk) and dups, in Accept or as car-order, car-dups and car-version (which take precedence), echoed in
//     Content-Type.
//   - Etag, If-None-Match, HEAD, and Range for raw blocks.
//   - Content-Length, Content-Disposition: attachment, nosniff, X-Ipfs-Path, X-Ipfs-Roots, and Content-Location if
//     Accept chose the format.
//   - Cache-Control: public, max-age=29030400, immutable. Unlike in boxo, errors are no-store.
package ipfsgateway
