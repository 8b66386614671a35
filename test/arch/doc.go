// Package arch checks the rules of the code base: allowed imports, the layers of folders, file length, metric names, and
// the routes and tests listed in docs/security.md. See docs/architecture.md.
package arch
