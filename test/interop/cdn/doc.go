// Package cdn plays a gated video through nginx as a CDN, configured as docs/cdn.md shows.
package cdn
