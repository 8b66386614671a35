// Package authority replaces the CA that certifies the cluster's nodes, while all nodes run.
//
// Every origin has the CA's key, and so has whoever took one. An origin's Replacer makes a new CA and
// leads: first all nodes accept both, then the origins sign with the new one and all nodes renew their
// certificates, then all drop the old one. Each step starts when all nodes in the view have
// acknowledged the previous one, and depends only on their answers, so any origin can continue.
package authority
