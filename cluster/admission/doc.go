// Package admission enrols machines in the cluster, and renews their certificates and secrets.
//
// Each origin has the key of the cluster's CA. It answers two kinds of callers on its port for nodes: a
// machine with an invitation, which has no certificate yet, and a node whose certificate is still valid.
// Both send certificate signing requests for their own keys, and get a Bundle: certificates, the
// cluster's secrets and the addresses of the origins.
//
//	service.go      what an origin answers            renewer.go  how a node keeps its files current
//	invitations.go  codes that work once              code.go    the text that people paste
//	registry.go     who was admitted                  sync.go    copies it to the other origins
//	hosts.go        which public names a node gets    endpoint.go connections without a certificate
//	autoscaled.go   edges that come and go            reissue.go  how an origin mends its own certificates
//	known_nodes.go  whom an origin expects and calls  own_address.go  how a node notices a new address
//
// actors/admin/trust removes nodes.
//
// # Expired certificates and reserved names
//
// Names stay reserved for edges that may return, until 1,000 nodes have joined with reusable codes.
//
// An origin with the CA's key issues its own new certificate if the current one is expired, missing, damaged, or not
// valid yet because the clock was ahead. It does the same for a public certificate from the cluster's CA, but never
// replaces the operator's own files.
package admission
