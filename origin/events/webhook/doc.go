// Package webhook sends the origin's events to other servers, as Standard Webhooks 1.0 describes.
//
// Each webhook has a position in the stream of events. What lies behind it waits there, so an
// unreachable receiver costs nothing but one request every 15 minutes. An event that a receiver refuses
// is sent again on its own, for three days, while later events go on. The id of the request is that
// of the event, so a receiver recognises one that it gets twice.
//
// Requests go only to public addresses, unless the operator allows others (address.go).
package webhook
