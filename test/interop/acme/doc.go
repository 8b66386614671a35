// Package acme tests the public certificates of a cluster with Pebble, the test authority of Let's
// Encrypt. Pebble asks the cluster's own DNS servers. All processes listen on addresses of their own
// in 127.0.40.0/24. `make test-acme`.
package acme
