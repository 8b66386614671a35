package model

import (
	"strings"
	"time"
)

// Show is in the record of a video whose content comes from an encoder.
type Show struct {
	State     ShowState `json:"state"`
	StartedAt time.Time `json:"started_at,omitzero"`
	EndedAt   time.Time `json:"ended_at,omitzero"`
	Seconds   float64   `json:"duration_seconds"` // how much is recorded; the catalog learns it at the end
	Reason    string    `json:"reason,omitempty"` // why it was interrupted or has ended
	// Rehearse keeps a show from beginning until its video is published, by a request or at its time.
	Rehearse bool `json:"rehearse,omitempty"`
	// PauseLimitSeconds is how long the show waits for its encoder, 0 for origin.live.reconnect.
	PauseLimitSeconds int `json:"pause_limit_seconds,omitempty"`
}

// ShowEdit changes the settings of a show. A nil field stays as it is.
type ShowEdit struct {
	Rehearse   *bool
	PauseLimit *time.Duration
}

// MaxPauseLimit is the longest that a show may wait for its encoder.
const MaxPauseLimit = 24 * time.Hour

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

// HasBegun reports whether there is a show that has begun and not ended.
func (s *Show) HasBegun() bool { return s.Open() && s.State != ShowWaiting }

// Rehearses reports whether the video is a show before its start, so that what an encoder sends is only for the team.
func (v Video) Rehearses() bool {
	return v.Show != nil && v.Show.State == ShowWaiting && (v.Show.Rehearse || !v.PublishAt.IsZero())
}

// SetRehearse sets Show.Rehearse of a show that has not begun, and leaves any other video as it is.
func (v *Video) SetRehearse(rehearse bool) {
	if v.Show != nil && v.Show.State == ShowWaiting {
		changed := *v.Show // other copies of the record share it
		changed.Rehearse = rehearse
		v.Show = &changed
	}
}

// rehearsalPrefix begins the ids of rehearsals. No video's id has a hyphen.
const rehearsalPrefix = "rehearsal-"

// RehearsalID returns the id under which edges follow a rehearsal. random is lower-case base32.
func RehearsalID(random string) VideoID { return VideoID(rehearsalPrefix + random) }

// IsRehearsal reports whether the id is that of a rehearsal. Only the manifest of a preview names one.
func (v VideoID) IsRehearsal() bool { return strings.HasPrefix(string(v), rehearsalPrefix) }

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
	WatchURL  string    `json:"watch_url,omitempty"`
	PublishAt time.Time `json:"publish_at,omitzero"` // the start time, until it has come
	// PauseSecondsLeft is the time until the show ends, while it waits for its encoder to return.
	PauseSecondsLeft *int `json:"pause_seconds_left,omitempty"`
	MaxLengthSeconds int  `json:"max_length_seconds,omitempty"`
	// KeyReused is true if the stream key was that of an earlier show.
	KeyReused bool `json:"key_reused,omitempty"`
	// Rehearsal is the one that a preview would play, nil for none.
	Rehearsal *Rehearsal `json:"rehearsal,omitempty"`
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

// Rehearsal describes what an encoder has sent before the start of its show.
type Rehearsal struct {
	StartedAt time.Time `json:"started_at"`
	Seconds   float64   `json:"duration_seconds"`
	Running   bool      `json:"running"`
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
