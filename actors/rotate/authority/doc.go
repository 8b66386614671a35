// Package authority rotates the CA that certifies the cluster's nodes, without downtime.
//
// Every origin has the CA's key, so a compromised origin compromises the CA. An origin's Replacer
// creates a new CA and coordinates three steps: first all nodes accept both, then the origins sign with
// the new one and all nodes renew their certificates, then all drop the old one. Each step starts when
// all nodes in the view have acknowledged the previous one, and depends only on their answers, so any
// origin can continue.
package authority
