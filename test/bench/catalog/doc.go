// Package catalog measures an origin with 100,000 videos, in its embedded database and in PostgreSQL, and a takeover:
// `make bench-catalog`.
package catalog
