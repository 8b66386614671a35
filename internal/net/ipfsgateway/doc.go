// Package ipfsgateway is a trustless IPFS gateway. Clients request a CID, get the block
// (`?format=raw`) or a CAR with everything below it (`?format=car`), and verify the hashes. It
// wraps the gateway handler of boxo; only this package and origin/store import boxo.
//
// The gateway serves only what its Blocks return. It never fetches blocks or resolves names for a
// client. Responses are never web pages or images, so a browser does not show them as content of
// this site. There are limits for each address, for each response, and for all responses
// together.
package ipfsgateway
