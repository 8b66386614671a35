// Package transcribe tests generated captions with a real origin and ffmpeg, and a server that fails as hosted ones do.
package transcribe
