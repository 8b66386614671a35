// Package rpc serves the creators' API over gRPC, gRPC-Web and Connect. It translates each call into a request for
// the route in its google.api.http option, and passes that to the REST handler. Authorization, the audit log,
// idempotency, limits and validation are therefore the same as in REST.
//
// Callers authenticate by token only: cookies are not forwarded.
package rpc
