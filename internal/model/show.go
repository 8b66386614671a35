package model

import "time"

// Show is in the record of a video whose content comes from an encoder.
type Show struct {
	State     ShowState `json:"state"`
	StartedAt time.Time `json:"started_at,omitzero"`
	EndedAt   time.Time `json:"ended_at,omitzero"`
	Seconds   float64   `json:"duration_seconds"` // how much is recorded; the catalog learns it at the end
	Reason    string    `json:"reason,omitempty"` // why it was interrupted or has ended
}

// ShowState is how far a show has come.
type ShowState string

// The states of a show. It can go back and forth between ShowLive and ShowInterrupted.
const (
	ShowWaiting     ShowState = "waiting"
	ShowLive        ShowState = "live"
	ShowInterrupted ShowState = "interrupted"
	ShowEnded       ShowState = "ended"
)

// The renditions of a show. Each has picture and sound together.
const (
	ShowSource = "source" // as the encoder sends it
	ShowSmall  = "small"  // for slow lines
)

// ShowWindow is the least time after which a show's next segment gets a new key.
const ShowWindow = 3500 * time.Millisecond

// Open reports whether there is a show that an encoder can feed.
func (s *Show) Open() bool { return s != nil && s.State != ShowEnded }

// Take begins where an encoder has connected or changed its format.
type Take struct {
	Init Blob      `json:"init"`
	At   time.Time `json:"at"`
}

// IsShow reports whether this is a running show, or its recording as it was sent.
func (m *Manifest) IsShow() bool { return m != nil && m.TargetSeconds > 0 }

// InitOf returns the init segment that segment n needs.
func (rc *RenditionContent) InitOf(n int) *Blob {
	if rc.Segments[0].Take == nil {
		return &rc.Init
	}
	for rc.Segments[n].Take == nil {
		n--
	}
	return &rc.Segments[n].Take.Init
}

// ShowStatus is what creators learn about a show.
type ShowStatus struct {
	ID    VideoID `json:"id"`
	Title string  `json:"title"`
	Show
	WatchURL string `json:"watch_url,omitempty"`
	// Servers are the addresses for encoders, the encrypted one first.
	Servers []string `json:"servers,omitempty"`
	// StreamKey is set when it is new, and so are RTMP and RTMPS, the whole addresses with it.
	StreamKey string       `json:"stream_key,omitempty"`
	RTMP      string       `json:"rtmp,omitempty"`
	RTMPS     string       `json:"rtmps,omitempty"`
	Encoder   *EncoderInfo `json:"encoder,omitempty"` // nil while none is connected
	Refusal   *ShowRefusal `json:"refusal,omitempty"` // the latest
	Warnings  []string     `json:"warnings,omitempty"`
}

// EncoderInfo describes what an encoder sends. The rates are those of the latest segment.
type EncoderInfo struct {
	Codecs          string  `json:"codecs"`
	Width           int     `json:"width,omitempty"`
	Height          int     `json:"height,omitempty"`
	FrameRate       float64 `json:"frame_rate,omitempty"`
	KeyFrameSeconds float64 `json:"key_frame_seconds,omitempty"` // the longest interval
	Bitrate         int     `json:"bitrate"`                     // bits a second
}

// ShowRefusal says why an encoder was turned away.
type ShowRefusal struct {
	At     time.Time `json:"at"`
	Reason string    `json:"reason"`
}
