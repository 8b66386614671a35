// Package webhook delivers the origin's events to other servers, following Standard Webhooks 1.0.
//
// Each webhook has a cursor in the event stream. Undelivered events stay in the stream, so an unreachable receiver
// costs only one request every 15 minutes. An event that a receiver rejects is retried separately for three days,
// without blocking later events. A request carries the event's id, so receivers can detect duplicates.
//
// The stream keeps events about sales beyond its usual limits while a webhook waits for them. Any event that a webhook
// misses all the same is counted, and fails a check (losses.go).
//
// Requests go only to public addresses, unless the operator allows others (address.go).
package webhook
