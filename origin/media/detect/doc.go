// Package detect reads from a copy of a traced video which variant it shows in each key window.
//
// The copy is decoded once, to small grey frames on disk (copy.go), and then read in pieces:
//
//	search.go     finds where a piece is in the video, and where the picture is in the copy, by the preview pictures
//	timing.go     does so for each speed, and still.go by the mark where the picture stands still
//	cover.go      leaves out captions, logos and webcams
//	fit.go        refines that place to a fraction of a pixel
//	match.go      finds the frame of the video that each frame of the copy shows
//	evidence.go   subtracts the mean of both variants from it, and correlates the rest with their difference
//
// Nothing here knows a wallet or its sequence. So a misread bit can hide a leaker, but cannot point at anybody else:
// see origin/leaks.
package detect
