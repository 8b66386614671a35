// Package rest is the code that the origin's two HTTP APIs share: origin/api for creators and
// origin/api/edgeapi for other nodes. It holds the listener, the route table, JSON bodies and their fields, paging,
// problem+json answers, request logs, traces and metrics.
//
// A handler returns an error instead of writing one. The package turns it into problem+json, logs
// internal faults once and never shows them to the client.
package rest
