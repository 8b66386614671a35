// Package rpc serves the creators' API over gRPC, gRPC-Web and Connect. Each call becomes the request
// of the route that its google.api.http option names, and the API's own handler answers it. So who may
// call, the audit log, idempotency, limits and validation are the same as in REST.
//
// Callers are known by their token alone: cookies are not passed on.
package rpc
