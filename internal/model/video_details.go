package model

import (
	"strings"
	"time"
)

// Chapter is a part of a video that viewers can jump to.
type Chapter struct {
	Start float64 `json:"start"` // seconds from the start of the video
	Title string  `json:"title"`
}

// ChaptersShown lists the chapters that viewers get. Others start after the end, because a shorter file replaced the
// one that they were written for.
func (v Video) ChaptersShown() []Chapter {
	for i, c := range v.Chapters {
		if v.Manifest != nil && !v.Manifest.Live && c.Start >= v.Manifest.Duration.Seconds() {
			return v.Chapters[:i:i]
		}
	}
	return v.Chapters
}

// Caption is a text track as its creator manages it.
type Caption struct {
	ID       string        `json:"id"`
	Language string        `json:"language,omitempty"`
	Label    string        `json:"label,omitempty"`
	Source   CaptionOrigin `json:"source"`
	Revision string        `json:"revision,omitempty"` // names the text of an upload
	// NeedsReview is true from a replacement by a file of another length until the creator has checked the track.
	NeedsReview bool `json:"needs_review,omitempty"`
	// Automatic is true if the track was generated from the sound, until the creator changes its text.
	Automatic bool `json:"automatic,omitempty"`
}

// TextKind says how a text came about. It begins the revision, which every release and every archive keeps.
type TextKind string

// The kinds. The letters are no hex digits, of which the rest of a revision consists.
const (
	UploadedText  TextKind = ""
	AutomaticText TextKind = "x"
	CorrectedText TextKind = "y" // it was automatic
)

// KindOfText returns the kind of the text with a revision.
func KindOfText(revision string) TextKind {
	if first := TextKind(revision[:min(len(revision), 1)]); first == AutomaticText || first == CorrectedText {
		return first
	}
	return UploadedText
}

// CaptionOrigin is where the text of a track comes from.
type CaptionOrigin string

// The origins of captions.
const (
	FromFile   CaptionOrigin = "file"   // the video's file
	FromUpload CaptionOrigin = "upload" // the creator uploaded them
)

// captionsFolder is the start of the names of folders with captions. The id of the track follows.
const captionsFolder = "captions-"

// CaptionsFolder returns the folder of a text track under /play/.
func (m *Manifest) CaptionsFolder(id string) string { return m.Named(captionsFolder + id) }

// TextTracks lists the captions of a packaged video.
func (m *Manifest) TextTracks() []Caption {
	out := make([]Caption, 0, len(m.Captions))
	for _, c := range m.Captions {
		t := Caption{ID: strings.TrimSuffix(strings.TrimPrefix(c.Folder, captionsFolder), m.Named("")), Language: c.Language, Label: c.Title, Source: FromFile, Revision: c.Revision}
		if c.Revision != "" {
			t.Source, t.Automatic = FromUpload, KindOfText(c.Revision) == AutomaticText
		}
		out = append(out, t)
	}
	return out
}

// TextTracks lists the captions that the video has, or will have once they are packaged.
func (v Video) TextTracks() []Caption {
	if v.Captions == nil && v.Manifest != nil {
		return v.Manifest.TextTracks()
	}
	return v.Captions
}

// VideoEdit is a change of what a creator says about a video. Fields that are nil stay as they are.
type VideoEdit struct {
	Title       *string
	Description *string
	Listed      *bool
	ExternalID  *string
	Chapters    *[]Chapter
	Series      *SeriesID
	Trailer     *VideoID // the caller has checked it
	// Free opens the video to everybody. For false, the caller has set the gate of its series.
	Free *bool
	// Metadata sets keys to texts and removes those that are nil. ClearMetadata first removes all.
	Metadata      map[string]*string
	ClearMetadata bool
	// PublishAt is the time to publish the video, zero for none.
	PublishAt *time.Time
	Announce  *bool
	AV1       *bool
	Trace     *bool
	// ViewerOverlay is that of PublicDetails.
	ViewerOverlay *bool
	// JoinedAt orders videos that join a series together. Zero means now.
	JoinedAt time.Time
}
