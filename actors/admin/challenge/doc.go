// Package challenge lets nodes prove to a certificate authority that they control their names.
//
// The authority asks the cluster's DNS servers for a TXT record (RFC 8555, 8.4). Client sets that
// record on all of them. Service, on each DNS server, accepts only names that belong to the asking
// node: its own, and for edges the one that all edges share. The node's certificate says who asks.
package challenge
