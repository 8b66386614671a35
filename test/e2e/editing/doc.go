// Package editing tests downloads, trims, clips, trailers and uploads from an address with real nodes and ffmpeg.
package editing
