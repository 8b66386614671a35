// Package secrets rotates the cluster's secret without downtime and without signing viewers out.
//
// Every node runs a Service. An origin's Replacer creates the new secret and coordinates three steps:
// all nodes accept it, all sign with it, and the old one is retired: it stays valid only for what it
// signed earlier. Each step starts when all nodes in the view have acknowledged the previous one, so a
// viewer can change edges at any time. The next step depends only on the nodes' secrets, so any origin
// can continue. Offline nodes get the secrets when they return.
//
// Secrets are only sent between these packages, over mutual TLS, and never logged.
package secrets
