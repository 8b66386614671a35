package main

import "fmt"

// cuts are files that were cut without re-encoding. They begin at a key frame, and their edit list hides the frames
// before the cut.
func cuts() []recipe {
	const (
		avc  = "-c:v libx264 -preset veryfast -pix_fmt yuv420p -bf 2 -sc_threshold 0 "
		hevc = "-c:v libx265 -preset ultrafast -pix_fmt yuv420p -tag:v hvc1 -x265-params log-level=error:scenecut=0:pools=1 "
	)
	long := film(small, "30", 27) + beeps(27, 48000)
	all := []recipe{
		{name: "keys-h264.mp4", part: true, args: std() + avc + "-g 75 " + aac},
		{name: "keys-h264-open.mp4", part: true, args: std() + avc + "-g 75 -x264-params open-gop=1 " + aac},
		{name: "keys-hevc.mp4", part: true, args: std() + hevc + "-g 75 " + aac}, // x265 writes open GOPs
		{name: "keys-rare.mp4", part: true, args: long + avc + "-g 750 " + aac},

		// All chunks but the last begin at the hidden key frame.
		{name: "cut-long-before-a-key.mp4", args: "-ss 3 -i @keys-rare.mp4 -c copy", want: later(3, 24).opening()},
		{name: "cut-at-both-ends.mov", args: "-ss 1.4 -t 4.5 -i @keys-h264.mp4 -c copy", want: later(1.4, 4.6).opening()},
		{name: "cut-without-sound.mp4", args: "-ss 1.4 -i @keys-h264.mp4 -an -c copy", want: later(1.4, 5.6).opening()},
		{name: "cut-once.mp4", part: true, args: "-ss 0.7 -i @keys-hevc.mp4 -c copy"},
		{name: "cut-twice.mp4", args: "-ss 0.7 -i @cut-once.mp4 -c copy", want: later(1.4, 5.6).opening()},
	}
	for _, codec := range []string{"h264", "h264-open", "hevc"} {
		for _, at := range []float64{0.3, 1.4, 2.4, 2.6, 4} { // key frames are at 0, 2.5 and 5 s
			all = append(all, recipe{
				name:    fmt.Sprintf("cut-%s-at-%g.mp4", codec, at),
				args:    fmt.Sprintf("-ss %g -i @keys-%s.mp4 -c copy", at, codec),
				want:    later(at, 7-at).opening(),
				telling: codec == "h264" && at == 0.3,
			})
		}
	}
	return all
}
