// Package payments runs an origin that pays for passes on a chain with blocks, a pool and moving fees, behind providers
// that lag, limit and die (chain/rpc/rpctest). It uses only the origin's API and the chain, so STREAMGATE_BIN can name
// any release. Every test also fails if a provider's API key reaches the log or an answer.
//
// Run it with `make test-payments`.
package payments
