// Package arch checks the rules of the code base: allowed imports, the layers of folders, file length, metric names, and
// the routes and tests that the security pages list. See docs/architecture.md.
package arch
