// Package web has the pages for viewers and for creators, built by Vite and embedded in the binary. The
// built files are committed, so that `go install` needs no Node; `make web` renews them. Packages also
// embed compressed copies (web/pack); other builds compress each file when it is first requested.
package web

import (
	"embed"
	"io/fs"
)

//go:embed dist/*.html* dist/embed.js* all:dist/assets
var dist embed.FS

//go:embed all:dist/studio
var studio embed.FS // apart from dist, so that edges do not contain it

// Dist returns the pages for viewers and their assets/.
func Dist() fs.FS { return folder(dist, "dist") }

// Studio returns the page for creators and its assets/.
func Studio() fs.FS { return folder(studio, "dist/studio") }

func folder(from embed.FS, name string) fs.FS {
	sub, err := fs.Sub(from, name)
	if err != nil {
		panic(err) // the folder is in the embed directive
	}
	return sub
}
