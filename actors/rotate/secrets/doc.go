// Package secrets replaces the cluster's secret while all nodes run, without signing viewers out.
//
// Every node answers with a Service. An origin's Replacer makes the new secret and leads: first all
// nodes accept it, then all sign with it, then the old one only counts for what was issued until that
// moment. Each step starts when all nodes in the view have acknowledged the previous one, so a viewer
// can change edges at any time. The next step depends only on the nodes' secrets, so any origin can
// continue. Nodes that were away get the secrets when they return.
//
// Secrets are only sent between these packages, over mutual TLS, and never logged.
package secrets
