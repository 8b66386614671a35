package probe

import (
	"bytes"
	"strconv"
)

// readListed parses a line of ffprobe: track,pts,duration,flags. It skips packets without a timestamp.
func readListed(line []byte, _ map[int]float64) (packet, bool) {
	f := bytes.Split(bytes.TrimRight(line, "\r,"), []byte(","))
	if len(f) < 4 {
		return packet{}, false
	}
	track, err := strconv.Atoi(string(f[0]))
	at, ok := ticks(f[1])
	duration, _ := ticks(f[2])
	return packet{track: track, at: at, duration: duration,
		key: bytes.ContainsRune(f[3], 'K'), hidden: bytes.ContainsRune(f[3], 'D')}, ok && err == nil
}

// readCopied parses a line of ffmpeg's framecrc: "track, dts, pts, duration, size, sum", with "F=0x0" unless it is a key
// frame. The lines "#tb track: num/den" before them give the time bases.
func readCopied(line []byte, units map[int]float64) (packet, bool) {
	if said, ok := bytes.CutPrefix(line, []byte("#tb ")); ok {
		track, base, _ := bytes.Cut(said, []byte(": "))
		if n, err := strconv.Atoi(string(track)); err == nil && len(units) < MaxTracks {
			units[n] = stream{TimeBase: string(bytes.TrimSpace(base))}.unit()
		}
		return packet{}, false
	}
	f := bytes.Split(line, []byte(","))
	if len(f) < 6 || line[0] == '#' {
		return packet{}, false
	}
	track, err := strconv.Atoi(string(f[0]))
	at, ok := ticks(f[2])
	duration, _ := ticks(f[3])
	return packet{track: track, at: at, duration: duration, key: !bytes.Contains(line, []byte("F=0x"))}, ok && err == nil
}

func ticks(b []byte) (int64, bool) {
	n, err := strconv.ParseInt(string(bytes.TrimSpace(b)), 10, 64)
	return n, err == nil
}
