// Package holders tells origins, which may have no connection to any chain, which wallets hold
// which tokens. The answers come from the index of a watcher.
//
// Service runs on watchers and answers origins only. Client asks the watchers of a chain one after the
// other until one has a complete index, and otherwise returns the most complete answer, which includes
// the progress of its index. These answers never admit a viewer: actors/query/decide does that.
package holders
