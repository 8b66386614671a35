// Package av1 tests AV1 ladders with real nodes and ffmpeg.
package av1
