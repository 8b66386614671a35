package model

import "time"

// Supply says where the origin itself gets the file of a video, instead of an upload. At most one field is set.
type Supply struct {
	// Excerpt stays until the video gets another file.
	Excerpt *Excerpt `json:"excerpt,omitempty"`
	// Fetch stays until the file has arrived, or has failed.
	Fetch *Fetch `json:"fetch,omitempty"`
}

// Excerpt is a part of a video. Its times are those of frames.
type Excerpt struct {
	Video VideoID `json:"video"`
	File  int     `json:"file"` // Manifest.Number of that video's file
	From  float64 `json:"from_seconds"`
	To    float64 `json:"to_seconds"`
	// DropPrevious deletes the earlier files of the video as soon as it is trimmed to the excerpt.
	DropPrevious bool `json:"drop_previous,omitempty"`
}

// Fetch is a file at an address. The address is a secret, because it is often signed.
type Fetch struct {
	Host string `json:"host"`
	// Sealed is the address, encrypted with the master key. The creators' API leaves it out.
	Sealed      []byte `json:"sealed,omitempty"`
	AudioTracks string `json:"audio_tracks,omitempty"` // for soundtrack.ParseChoice
}

// AwaitsSupply reports whether the origin still has to get the video's file.
func (v Video) AwaitsSupply() bool {
	return v.Supply != Supply{} && (v.State == Created || v.State == Uploading)
}

// Range returns the excerpt's times.
func (e Excerpt) Range() (from, to time.Duration) {
	return time.Duration(e.From * float64(time.Second)), time.Duration(e.To * float64(time.Second))
}

// Trim returns the part of its own previous file that the video was cut down to, nil if its file is not such a part.
func (s Supply) Trim(of VideoID) *Excerpt {
	if s.Excerpt == nil || s.Excerpt.Video != of {
		return nil
	}
	return s.Excerpt
}

// IsAllOf reports whether the excerpt has every frame of a file.
func (e Excerpt) IsAllOf(m *Manifest) bool {
	return e.From == 0 && e.To > m.Duration.Seconds()-0.5/m.Renditions[0].FrameRate
}

// Chapters moves the chapters of the whole video to the excerpt. The one in which it begins then starts at 0.
func (e Excerpt) Chapters(all []Chapter) (moved []Chapter) {
	const margin = 0.5 // seconds; a chapter with less in the excerpt is one that the creator meant to cut off
	for i, c := range all {
		endsBefore := c.Start < e.From && i+1 < len(all) && all[i+1].Start < e.From+margin
		if endsBefore || c.Start > e.To-margin {
			continue
		}
		start := time.Duration((c.Start - e.From) * float64(time.Second))
		c.Start = max(0, start.Round(time.Millisecond).Seconds())
		moved = append(moved, c)
	}
	return moved
}
