// Package rpc serves the creators' API over gRPC, gRPC-Web and Connect. It translates each call into a request for
// the route in its google.api.http option, and passes that to the REST handler. Authorization, the audit log,
// idempotency, limits and validation are therefore the same as in REST.
//
// Callers authenticate by token only: cookies are not forwarded.
//
// connectrpc.com/connect serves the calls. Messages are dynamic, so a new rpc needs no server code. Field masks are
// applied in one place too, around the handlers.
//
// These alternatives were rejected:
//
//   - connectrpc.com/vanguard copies path parameters into the body, which our strict decoder rejects, expects
//     google.rpc.Status, and cannot stream server-sent events. The glue would be as long as our translation.
//   - google.golang.org/grpc: its ServeHTTP is experimental and lacks gRPC-Web.
//   - grpc-gateway would mean rewriting a hundred routes and changing their JSON.
//
// The cost: one more JSON encoding per call.
package rpc
