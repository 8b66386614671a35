package main

// makers are recordings with the peculiarities of certain devices and programs.
func makers() []recipe {
	pic := func(rate string) string { return film("160x90", rate, 4) + beeps(4, 48000) }
	pal := lasts(4).at(25).flashing(1, 2, 3.52)
	ntsc := lasts(4).at(30000. / 1001)
	half := []rgb{{128, 0, 0}, {0, 64, 0}, {0, 0, 128}, {128, 128, 0}}
	faint := want{seconds: 2, fps: 25, aspect: 16. / 9, corners: half, ground: rgb{40, 40, 40}}
	mpeg2 := "-c:v mpeg2video -q:v 4 -bf 2 -c:a ac3 -f vob "
	return []recipe{
		// libxvid packs two frames into one packet, as DivX does, but ffmpeg leaves a gap after
		// the first.
		{name: "divx-gap.avi", part: true, args: pic("25") + "-c:v libxvid -q:v 4 -bf 2 -c:a pcm_s16le"},
		{name: "divx-packed.avi", args: "-i @divx-gap.avi -c copy -bsf:v setts=ts=N", want: pal},
		{name: "xvid-reordered.avi", args: pic("25") + "-c:v mpeg4 -vtag XVID -q:v 4 -bf 2 -c:a pcm_s16le", want: pal},
		{name: "dvd-wide.vob", args: film("720x576", "25", 4) + beeps(4, 48000) + "-aspect 16:9 " + mpeg2, want: pal},
		{name: "camcorder.mod", args: film("720x480", "30000/1001", 4) + beeps(4, 48000) + "-aspect 4:3 " + mpeg2, want: ntsc.shaped(4. / 3)},
		{name: "two-pictures.mov", args: pic("30") + "-f lavfi -i color=red:s=96x54:r=30:d=4 -map 0:v -map 1:a -map 2:v " + h264 + aac, want: lasts(4)},
		{name: "editor-mono-tracks.mov", args: pic("25") + "-map 0:v -map 1:a -map 1:a -map 1:a -map 1:a -c:v prores_ks -profile:v 0 -c:a pcm_s24le -ac 1", want: pal},
		{name: "editor-half-clear.mov", args: film("160x90", "25", 2) + "-vf format=gbrap,colorchannelmixer=aa=.5,format=yuva444p10le -c:v prores_ks -profile:v 4444", want: faint},
		{name: "editor-half-clear-rgb.mov", args: film("160x90", "25", 2) + "-vf format=gbrap,colorchannelmixer=aa=.5,format=argb -c:v qtrle", want: faint},
		{name: "half-clear.webm", args: film("160x90", "25", 2) + "-vf format=gbrap,colorchannelmixer=aa=.5,format=yuva420p -c:v libvpx-vp9 -deadline realtime -cpu-used 8 -b:v 300k", want: faint},
		{name: "half-clear-recorded.webm", args: film("160x90", "25", 2) + "-vf format=gbrap,colorchannelmixer=aa=.5,format=yuva420p -c:v libvpx -auto-alt-ref 0 -deadline realtime -cpu-used 8 -b:v 300k -live 1", want: faint},
		{name: "podcast-cover.mp3", args: beeps(4, 44100) + "-f lavfi -i color=red:s=300x300:d=1:r=1 -map 0 -map 1 -frames:v 1 -c:v mjpeg -c:a mp3", want: want{seconds: 4, aspect: 1}},
	}
}
