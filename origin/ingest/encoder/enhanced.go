package encoder

// The packet types of Enhanced RTMP (version 2) that legacy tags do not have.
const (
	hasFrameWithoutDelay = 3
	multitrackSound      = 5
	multitrackPicture    = 6
	hasModifier          = 7
)

// How a multitrack tag is laid out.
const oneTrack, manyCodecs = 0, 2

var codecNames = map[string]string{"hvc1": "HEVC", "av01": "AV1", "vp08": "VP8", "vp09": "VP9",
	"Opus": "Opus", "fLaC": "FLAC", "ac-3": "AC-3", "ec-3": "E-AC-3", ".mp3": "MP3"}

// enhancedTag is what a tag of Enhanced RTMP has for one track.
type enhancedTag struct {
	codec   string
	content byte
	data    []byte
}

// mainTrack returns what a tag of Enhanced RTMP has for track 0. Its data is nil if the tag only has further tracks,
// such as OBS's sound track for recordings.
func (t *tags) mainTrack(body []byte, multitrack byte) (main enhancedTag, err error) {
	in := cursor{rest: body}
	main.content = byte(in.number(1) & 0x0f)
	for main.content == hasModifier && !in.short { // such as nanoseconds for the timestamp
		size := in.number(1) + 1
		if size == 256 {
			size = in.number(2) + 1
		}
		in.take(size)
		main.content = byte(in.number(1) & 0x0f)
	}
	if main.content != multitrack {
		main.codec = string(in.take(4))
		main.data = in.rest
		return main, in.err()
	}
	kinds := in.number(1)
	layout, codec := kinds>>4, ""
	main.content = byte(kinds & 0x0f)
	for len(in.rest) > 0 {
		if codec == "" || layout == manyCodecs {
			codec = string(in.take(4))
		}
		id := in.number(1)
		size := len(in.rest)
		if layout != oneTrack {
			size = in.number(3)
		}
		data := in.take(size)
		if id == 0 {
			main.codec, main.data = codec, data
		} else {
			t.findings.FurtherTracks = true
		}
	}
	return main, in.err()
}

// cursor reads the fields of a tag. Beyond the end, it returns zero values and sets short.
type cursor struct {
	rest  []byte
	short bool
}

func (c *cursor) take(n int) (field []byte) {
	if n < 0 || n > len(c.rest) {
		*c = cursor{short: true}
		return nil
	}
	field, c.rest = c.rest[:n], c.rest[n:]
	return field
}

// number reads a big-endian number of this many bytes.
func (c *cursor) number(bytes int) (n int) {
	for _, b := range c.take(bytes) {
		n = n<<8 | int(b)
	}
	return n
}

func (c *cursor) err() error {
	if c.short {
		return damage("Enhanced RTMP message")
	}
	return nil
}
