// Package rpc is a JSON-RPC client for one chain provider: calls and logs go over HTTP,
// newHeads over WebSocket.
//
// Every call has a deadline and every response a size limit. Contracts are read at a block
// hash, which the provider must consider canonical. A block's hash is the one that the
// provider sent: recomputing it is wrong on chains whose headers have other fields. An error
// is never returned as an empty result. Choosing a provider, and comparing several, is left
// to chain/rpc/provider.
package rpc
