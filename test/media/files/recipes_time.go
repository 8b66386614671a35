package main

// sounds are recordings whose audio starts late, ends early or has a gap.
func sounds() []recipe {
	video := film(small, "30", 7)
	opus := h264 + "-c:a libopus"
	return []recipe{
		{name: "sound-later.mkv", args: std() + "-af atrim=start=1.5 " + opus, want: usual()},
		{name: "sound-later.mp4", args: std() + "-af atrim=start=1.5 " + h264 + aac, want: usual()},
		{name: "sound-longer.mp4", args: film(small, "30", 4) + beeps(7, 48000) + h264 + aac, want: lasts(7).flashing(1, 2, 3.5), telling: true},
		{name: "sound-much-longer.mkv", args: film(small, "30", 4) + beeps(21, 48000) + h264 + aac, want: lasts(21).flashing(1, 2, 3.5)},
		{name: "sound-shorter.mp4", args: video + beeps(4, 48000) + h264 + aac, want: usual()},
		{name: "sound-gap.mkv", args: std() + "-af aselect='not(between(t,2.4,3.2))' " + opus, want: usual()},
		{name: "sound-8-kHz.mov", args: video + beeps(7, 8000) + h264 + "-c:a pcm_s16le", want: usual()},
		{name: "sound-none.mp4", args: video + h264, want: usual()},
		{name: "pictures-later.mkv", args: std() + "-vf trim=start=1.5 " + h264 + aac, want: usual().flashing(2, 3.5, 5.5)},
		{name: "still-at-the-end.webm", args: std() + "-vf select='lt(t,3.7)' -fps_mode vfr " + vp8 + "-c:a libopus -live 1", want: usual().flashing(1, 2, 3.5), telling: true},
		{name: "first-frame-late.webm", args: std() + "-vf select='gt(t,1.4)' -fps_mode vfr " + vp8 + "-c:a libopus", want: usual().flashing(2, 3.5, 5.5)},
	}
}

// starts are recordings that do not start at 0 or not with a key frame.
func starts() []recipe {
	return []recipe{
		{name: "starts-at-5-s.mkv", args: "-i @plain.mp4 -c copy -output_ts_offset 5", want: usual()},
		{name: "starts-at-5-s.mp4", args: "-i @plain.mp4 -c copy -output_ts_offset 5", want: usual()},
		{name: "one-key-frame.mp4", part: true, args: std() + fast + "-pix_fmt yuv420p -g 300 " + aac},
		{name: "cut-by-edit-list.mp4", args: "-ss 0.7 -i @one-key-frame.mp4 -c copy", want: later(.7, 6.3), telling: true},
		{name: "cut-without-key-frame.mp4", args: "-i @plain.mp4 -ss 0.8 -c copy -copyinkf", want: later(.8, 6.2).flashing(1.2, 2.7, 4.7), telling: true},
		{name: "timecode.mov", args: "-i @plain.mp4 -c copy -timecode 01:00:00:00", want: usual()},
		{name: "fragmented.mp4", args: "-i @plain.mp4 -c copy -movflags frag_keyframe+empty_moov+default_base_moof", want: usual()},
		{name: "browser-recorder.webm", args: std() + vp8 + "-c:a libopus -live 1", want: usual()},
	}
}

// containers are further file formats. Most of them have no index.
func containers() []recipe {
	pal := film(small, "25", 7) + beeps(7, 48000)
	mpeg2 := "-c:v mpeg2video -q:v 4 -g 15 -bf 2 "
	twice := func(b []byte) []byte { return append(b, b...) }
	return []recipe{
		{name: "camcorder.MTS", args: std() + h264 + "-c:a ac3 -f mpegts -mpegts_m2ts_mode 1", want: usual(), telling: true},
		{name: "capture.ts", args: std() + mpeg2 + "-c:a mp2", want: usual()},
		{name: "capture-joined.ts", args: std() + h264 + aac, then: twice, want: lasts(14).flashing(1, 2, 3.5, 5.5, 8, 9, 10.5, 12.5), telling: true},
		{name: "capture-clock-wraps.ts", args: std() + h264 + aac + "-output_ts_offset 95440", want: usual()},
		{name: "capture-cut.ts", args: std() + h264 + aac, then: func(b []byte) []byte { return b[40001:] }, want: want{}},
		{name: "dvd.mpg", args: pal + mpeg2 + "-c:a mp2 -f vob", want: usual().at(25)},
		{name: "old-camera.avi", args: std() + "-c:v mpeg4 -q:v 4 -bf 0 -c:a mp3", want: usual()},
		{name: "old-camera-mjpeg.avi", args: std() + "-c:v mjpeg -q:v 4 -c:a pcm_s16le", want: usual()},
		{name: "reordered.avi", args: std() + "-c:v libx264 -preset veryfast -pix_fmt yuv420p -bf 2 -c:a mp3", want: usual()},
		{name: "dv.avi", args: film("720x576", "25", 4) + beeps(4, 48000) + "-c:v dvvideo -pix_fmt yuv420p -c:a pcm_s16le", want: lasts(4).at(25).shaped(5. / 4)},
		{name: "tape.dv", args: film("720x576", "25", 4) + beeps(4, 48000) + "-c:v dvvideo -pix_fmt yuv420p -c:a pcm_s16le -ac 2", want: lasts(4).at(25).shaped(4. / 3)},
		{name: "windows.wmv", args: std() + "-c:v wmv2 -b:v 600k -c:a wmav2", want: usual()},
		{name: "obs.flv", args: std() + h264 + aac, want: usual()},
		{name: "flash.flv", args: std() + "-c:v flv -q:v 4 -c:a mp3 -ar 44100", want: usual()},
		{name: "camera.mxf", args: pal + mpeg2 + "-c:a pcm_s16le", want: usual().at(25)},
		// Without frequent key frames, ffmpeg 7.1 writes wrong timestamps for static pictures.
		{name: "free.ogv", args: std() + "-c:v libtheora -q:v 7 -g 1 -c:a libvorbis", want: usual()},
		{name: "animated.gif", args: film(small, "10", 4), want: lasts(4).at(10)},
		{name: "animated.apng", args: film(small, "10", 4) + "-f apng", want: lasts(4).at(10)},
		{name: "raw.avi", args: film(small, "10", 4) + "-c:v rawvideo -pix_fmt bgr24", want: lasts(4).at(10)},
		{name: "editor-dnxhr.mov", args: film("640x360", "25", 3) + "-vf scale=out_color_matrix=bt709 -c:v dnxhd -profile:v dnxhr_lb -pix_fmt yuv422p", want: lasts(3).at(25)},
		{name: "new-av1.mp4", args: std() + "-c:v libsvtav1 -preset 12 " + aac, want: usual()},
	}
}

// damaged are incomplete recordings.
func damaged() []recipe {
	head := func(share float64) func([]byte) []byte {
		return func(b []byte) []byte { return b[:int(share*float64(len(b)))] }
	}
	frames := std() + h264 + "-g 30 " + aac
	return []recipe{
		{name: "recorder-crashed.mkv", args: frames + "-live 1", then: head(.85), want: want{corners: upright}, telling: true},
		{name: "recorder-crashed.mp4", args: frames + "-movflags frag_keyframe+empty_moov+default_base_moof", then: head(.85), want: want{corners: upright}},
		{name: "cut-off.mp4", args: "-i @plain.mp4 -c copy -movflags +faststart", then: head(.6), want: refused("breaks off")},
		{name: "cut-off.mkv", args: "-i @plain.mp4 -c copy", then: head(.6), want: refused("breaks off")},
		{name: "cut-off-before-its-index.mp4", args: "-i @plain.mp4 -c copy", then: head(.7), want: refused("its index, which comes last, is missing")},
		{name: "scratched.mp4", args: "-i @plain.mp4 -c copy", then: func(b []byte) []byte { clear(b[len(b)/2:][:400]); return b }, want: want{seconds: 7}},
		{name: "moment.mp4", args: film(small, "30", .4) + h264, want: refused("shorter")},
	}
}
