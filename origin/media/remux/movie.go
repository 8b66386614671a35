package remux

import (
	"math"
	"time"

	"golang.org/x/text/language"
)

// Values of the header boxes (ISO/IEC 14496-12, 8.2 to 8.4).
const (
	normalRate = uint32(1 << 16)
	fullVolume = uint16(1 << 8)
	enabled    = 1
	inMovie    = 2
	noDates    = 16 // bytes for the times of creation and modification
)

var identity = [9]uint32{0: 1 << 16, 4: 1 << 16, 8: 1 << 30}

// edit is the part of the video that the file shows, in units of the picture's timescale, which is also the movie's.
type edit struct {
	start, length int64
	timescale     uint32
}

// editOf rounds two times to the frames of the picture, which has a constant frame rate.
func editOf(picture *track, from, to time.Duration) edit {
	frame := max(1, picture.durations.first())
	round := func(d time.Duration) int64 {
		return int64(math.Round(d.Seconds()*float64(picture.init.Timescale)/float64(frame))) * frame
	}
	end := min(round(to), picture.firstDecode+picture.length)
	return edit{start: round(from), length: end - round(from), timescale: picture.init.Timescale}
}

// movie returns the box moov for tracks that know all their segments.
func movie(tracks []*track, from, to time.Duration, userData pieces) pieces {
	e := editOf(tracks[0], from, to)
	nextTrack := uint32(len(tracks) + 1)
	boxes := []pieces{box("mvhd",
		fields(version1, zeros(noDates), e.timescale, e.length, normalRate, fullVolume, zeros(10), identity, zeros(24), nextTrack))}
	for i, t := range tracks {
		start := t.mediaTime(e.start * int64(t.init.Timescale) / int64(e.timescale))
		edits := box("edts", box("elst", fields(version1, uint32(1), e.length, start, normalRate)))
		boxes = append(boxes, box("trak", t.header(i, e), edits, t.media(), t.userData()))
	}
	return box("moov", append(boxes, userData)...)
}

// header returns the box tkhd of the track at an index.
func (t *track) header(index int, e edit) pieces {
	const layer, soundGroup, defaultSound = uint16(0), 1, 1
	flags := uint32(inMovie)
	if index <= defaultSound { // players would mix all enabled tracks
		flags |= enabled
	}
	var alternatives, volume uint16
	if !t.isPicture() {
		alternatives, volume = soundGroup, fullVolume
	}
	id, width, height := uint32(index+1), uint32(t.Width)<<16, uint32(t.Height)<<16
	return box("tkhd", fields(version1|flags, zeros(noDates), id, zeros(4), e.length, zeros(8),
		layer, alternatives, volume, zeros(2), identity, width, height))
}

func (t *track) media() pieces {
	const inThisFile = 1
	header := box("smhd", fields(version0, zeros(4)))
	if t.isPicture() {
		header = box("vmhd", fields(version0|1, zeros(8)))
	}
	location := box("dinf", box("dref", fields(version0, uint32(1)), box("url ", fields(version0|inThisFile))))
	return box("mdia",
		box("mdhd", fields(version1, zeros(noDates), t.init.Timescale, t.length, packedLanguage(t.Language), zeros(2))),
		box("hdlr", fields(version0, zeros(4), t.init.Handler, zeros(12), t.Title+"\x00")),
		box("minf", header, location, t.sampleTable()))
}

// userData has the title, which some players read here and others in hdlr, and the role.
func (t *track) userData() pieces {
	var boxes []pieces
	if t.Title != "" {
		boxes = append(boxes, box("name", fields(t.Title)))
	}
	if t.Role != "" { // our roles have the names of DASH
		boxes = append(boxes, box("kind", fields(version0, "urn:mpeg:dash:role:2011\x00"+string(t.Role)+"\x00")))
	}
	if boxes == nil {
		return nil
	}
	return box("udta", boxes...)
}

// packedLanguage writes a language as three letters of five bits each.
func packedLanguage(tag string) (packed uint16) {
	if len(tag) != 3 {
		base, _ := language.ParseBase(tag) // und if it is unknown
		tag = base.ISO3()
	}
	for _, letter := range []byte(tag) {
		packed = packed<<5 | uint16(letter&0x1f)
	}
	return packed
}
