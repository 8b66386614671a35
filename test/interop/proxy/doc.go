// Package proxy tests a cluster behind nginx and HAProxy, configured as docs/proxies.md shows.
// Run it with `make test-proxy`.
package proxy
