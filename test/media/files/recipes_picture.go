package main

import (
	"bytes"
	"encoding/binary"
)

// turned writes a display matrix, as phones do: the directions of the picture's right side and
// bottom.
func turned(right, bottom [2]int32) func([]byte) []byte {
	return func(b []byte) []byte {
		m := b[bytes.Index(b, []byte("tkhd"))+4+40:] // of version 0
		for i, v := range [9]int32{right[0] << 16, right[1] << 16, 0, bottom[0] << 16, bottom[1] << 16, 0, 0, 0, 1 << 30} {
			binary.BigEndian.PutUint32(m[4*i:], uint32(v))
		}
		return b
	}
}

func phones() []recipe {
	const copied = "-i @plain.mp4 -c copy"
	left, up := [2]int32{-1, 0}, [2]int32{0, -1}
	right, down := [2]int32{1, 0}, [2]int32{0, 1}
	return []recipe{
		{name: "plain.mp4", args: std() + h264 + aac, want: usual()},
		{name: "phone-turned-90.mp4", args: copied, then: turned(down, left), want: usual().shaped(9./16).cornered(blue, red, yellow, green), telling: true},
		{name: "phone-turned-180.mp4", args: copied, then: turned(left, up), want: usual().cornered(yellow, blue, green, red)},
		{name: "phone-turned-270.mp4", args: copied, then: turned(up, right), want: usual().shaped(9./16).cornered(green, yellow, red, blue)},
		{name: "selfie-mirrored.mp4", args: copied, then: turned(left, down), want: usual().cornered(green, red, yellow, blue)},
		{name: "selfie-mirrored-turned.mp4", args: copied, then: turned(down, right), want: usual().shaped(9./16).cornered(red, blue, green, yellow), telling: true},
		{name: "upside-down-mirrored.mp4", args: copied, then: turned(right, up), want: usual().cornered(blue, yellow, red, green)},
		{name: "portrait.mp4", args: film("180x320", "30", 7) + beeps(7, 48000) + h264 + aac, want: usual().shaped(9. / 16)},
		{name: "wide.mp4", args: film("1280x128", "30", 7) + beeps(7, 48000) + h264 + aac, want: usual().shaped(10)},
		{name: "odd-size-444.mkv", args: film("853x481", "30", 3) + fast + "-pix_fmt yuv444p", want: lasts(3)},
		{name: "pal-wide-pixels.mp4", args: film("360x288", "25", 7) + beeps(7, 48000) + "-vf setsar=64/45 " + h264 + aac, want: usual().at(25).shaped(16. / 9)},
	}
}

func rates() []recipe {
	at := func(rate string) string { return film("160x90", rate, 7) + beeps(7, 48000) + h264 + aac }
	only := func(size, rate string, seconds float64, frames string) string {
		return film(size, rate, seconds) + beeps(seconds, 48000) + "-vf select='" + frames + "' -fps_mode vfr " + h264 + aac
	}
	return []recipe{
		{name: "tv-lost-frames.mp4", args: only(small, "25", 12, "mod(n+1,26)"), want: lasts(12).at(25), telling: true},
		{name: "tv-lost-runs.mkv", args: only(small, "50", 12, "gte(mod(n,120),9)"), want: lasts(12).at(50)},
		{name: "phone-30-then-22.mp4", args: only(small, "90", 7, "if(lt(t,3),not(mod(n,3)),not(mod(n,4)))"), want: usual()},
		{name: "phone-25-then-50.mp4", args: only(small, "50", 8, "if(lt(t,4),not(mod(n,2)),1)"), want: lasts(8).at(50)},
		{name: "screen-still-mostly.mp4", args: only(small, "60", 7, "between(t,0,.2)+between(t,.9,1.2)+between(t,1.9,2.2)+between(t,3.4,3.7)+between(t,5.4,5.7)+eq(n,419)"), want: usual().at(60)},
		{name: "slides-each-5-s.mkv", args: film(small, "1/5", 15) + beeps(15, 48000) + h264 + aac, want: want{seconds: 15, corners: upright, silent: true}},
		{name: "rate-1.mp4", args: at("1"), want: want{seconds: 7, corners: upright, silent: true}},
		{name: "rate-23.976.mp4", args: at("24000/1001"), want: usual().at(24000. / 1001)},
		{name: "rate-50.mp4", args: at("50"), want: usual().at(50)},
		{name: "rate-58.mp4", args: at("58"), want: usual().at(60)},
		{name: "rate-59.94.mp4", args: at("60000/1001"), want: usual().at(60000. / 1001)},
		{name: "rate-120.mp4", args: at("120"), want: usual().at(60)},
		{name: "slow-motion-240.mov", args: at("240"), want: usual().at(60), telling: true},
		{name: "interlaced.mov", args: film("360x288", "50", 7) + beeps(7, 48000) + "-vf interlace=scan=tff,setsar=64/45 " + fast + "-pix_fmt yuv420p -flags +ildct+ilme -x264opts tff=1 " + aac, want: usual().at(25)},
	}
}

// calls are recordings whose resolution changes.
func calls() []recipe {
	dot := func(size string) string {
		return "-f lavfi -i color=0x505050:s=" + size + ":r=30:d=3,drawbox=iw/2-30:ih/2-30:60:60:white:fill:enable='between(t,.999,1.099)' " + vp8
	}
	part := func(size string) string { return film(size, "30", 7) + vp8 }
	return []recipe{
		{name: "call-level.webm", part: true, args: dot("320x180")},
		{name: "call-upright.webm", part: true, args: dot("180x320")},
		{name: "call-large.webm", part: true, args: part("320x180")},
		{name: "call-small.webm", part: true, args: part("160x90")},
		{name: "call-turned.webm", args: "-f concat -safe 0 -i @call-level.webm+call-upright.webm -c copy", telling: true,
			want: want{seconds: 6, fps: 30, aspect: 16. / 9, flashes: []float64{1, 4}, square: true}},
		{name: "call-quality-changes.webm", args: "-f concat -safe 0 -i @call-large.webm+call-small.webm+call-large.webm -c copy", telling: true,
			want: lasts(21).flashing(1, 2, 3.5, 5.5, 8, 9, 10.5, 12.5, 15, 16, 17.5, 19.5)},
	}
}

func colours() []recipe {
	hd := film("1280x720", "30", 3)
	tagged := func(matrix string) string {
		return "-colorspace " + matrix + " -color_primaries " + matrix + " -color_trc " + matrix + " "
	}
	hdr := func(curve string) string {
		return "-f lavfi -i " + sceneWith(natural, small, "30", 3) + " -vf zscale=min=470bg:pin=709:tin=709:rin=limited:p=2020:t=" + curve + ":m=2020_ncl:r=limited:npl=203,format=yuv420p10le " +
			"-c:v libx265 -preset ultrafast -x265-params log-level=none:colorprim=bt2020:transfer=" + curve + ":colormatrix=bt2020nc -tag:v hvc1 " +
			"-colorspace bt2020nc -color_primaries bt2020 -color_trc " + curve
	}
	toneMapped := lasts(3).cornered(natural...)
	toneMapped.flash = toneMappedWhite
	return []recipe{
		{name: "colours-sd.mp4", args: film("720x480", "30", 3) + tagged("smpte170m") + h264, want: lasts(3).shaped(1.5)},
		{name: "colours-hd-as-sd.mp4", args: hd + tagged("smpte170m") + h264, want: lasts(3), telling: true},
		{name: "colours-hd.mp4", args: hd + "-vf scale=out_color_matrix=bt709,format=yuv420p " + tagged("bt709") + h264, want: lasts(3)},
		{name: "colours-hd-untagged.mp4", args: hd + "-vf scale=out_color_matrix=bt709,format=yuv420p " + h264, want: lasts(3)},
		{name: "colours-full-range.mp4", args: film(small, "30", 3) + "-vf scale=out_range=full,format=yuvj420p " + fast, want: lasts(3), telling: true},
		{name: "colours-rgb-screen.mkv", args: film(small, "30", 3) + "-c:v libx264rgb -preset ultrafast -pix_fmt rgb24", want: lasts(3), telling: true},
		{name: "alpha.mov", args: film(small, "25", 3) + "-vf format=yuva444p10le -c:v prores_ks -profile:v 4444", want: lasts(3).at(25)},
		{name: "alpha.webm", args: film(small, "30", 3) + "-c:v libvpx-vp9 -deadline realtime -cpu-used 8 -b:v 300k -pix_fmt yuva420p", want: lasts(3)},
		{name: "phone-hdr-hlg.mov", args: hdr("arib-std-b67"), want: toneMapped, telling: true},
		{name: "phone-hdr-pq.mp4", args: hdr("smpte2084"), want: toneMapped},
	}
}
