// Package reply writes the HTTP responses that all of an edge's handlers share: problems, JSON, and
// files from memory with conditional requests, ranges and compression (RFC 9110).
package reply
