// Package rpc is a JSON-RPC client for one chain provider: calls and logs go over HTTP,
// newHeads over WebSocket.
//
// Every call has a deadline and every response a size limit. Contracts are read at a block
// hash, which the provider must consider canonical. A block's hash is the one that the
// provider sent: recomputing it is wrong on chains whose headers have other fields. An error
// is never returned as an empty result. Choosing a provider, and comparing several, is left
// to chain/rpc/provider.
//
// # Limits of providers
//
//   - HTTP batch size: from 10, doubling up to 50. A rejected or partial batch is split, and its size retried after 10
//     minutes.
//   - Blocks per eth_getLogs: halved when too large. After an ambiguous error, the watcher tries the last block alone:
//     if that works, the range was too large.
//   - Contracts per eth_getLogs: from 900, halved when too many.
//   - Gas: 1,000,000 per read and 40,000,000 per batch, or the provider's cap. On Arbitrum and similar chains, L1 data
//     gas is measured and added.
//
// Reverts are recognized in every client's format; a gateway timeout is never one. If one call in a contract's batch
// exhausts the gas, the others are repeated without it.
package rpc
