package model

import (
	"strings"
	"time"
)

// Manifest lists the blobs of a packaged video. It has no secrets. Do not change it once it is
// made. Duration and Poster come before Renditions, so that origin/catalog can read them without the segments.
type Manifest struct {
	Video    VideoID       `json:"video"`
	Duration time.Duration `json:"duration"`
	// Root is the CID of a UnixFS directory with all files; the VideoRegistry stores it.
	Root       string             `json:"root"`
	Master     Blob               `json:"master"` // HLS multivariant playlist
	Poster     *Blob              `json:"poster,omitempty"`
	Renditions []RenditionContent `json:"renditions"`
	KeyWindow  int                `json:"key_window_segments"`
	KeyWindows int                `json:"key_windows"` // content keys 0 … KeyWindows-1 exist
	// FirstWindow is the first of them that belongs to this content. Earlier ones are of files that were replaced.
	FirstWindow int `json:"first_key_window,omitempty"`
	// Cut counts the files that the video has had, 0 or 1 for the first one. See Named.
	Cut int `json:"cut,omitempty"`
	// Whole is the length that the video will have, while its rest is still being transcoded. Then Duration and the
	// renditions end earlier, and the renditions have no Playlist: edges write it.
	Whole time.Duration `json:"whole,omitempty"`
	// Live is true while a show runs. The catalog then has no segments, and more keys than are in use: see hls.Head.
	Live bool `json:"live,omitempty"`
	// TargetSeconds is the target duration of a show and its recording, whose key windows vary in length.
	TargetSeconds int `json:"target_seconds,omitempty"`

	// Captioned is the multivariant playlist that also names the captions, nil if there are none.
	Captioned *Blob      `json:"master_with_captions,omitempty"`
	Captions  []Captions `json:"captions,omitempty"`
	Sprites   *Sprites   `json:"sprites,omitempty"`
	AV1       *AV1Ladder `json:"av1,omitempty"`
	// Traced is true if every segment has two variants, under keys of their own: see internal/media/variant.
	Traced bool `json:"traced,omitempty"`
}

// Captions is a text track, with one encrypted WebVTT segment for each key window.
type Captions struct {
	CaptionSource
	Folder   string    `json:"folder"`             // under /play/
	Revision string    `json:"revision,omitempty"` // of captions that the creator uploaded
	Playlist Blob      `json:"playlist"`
	Segments []Segment `json:"segments"`
}

// Sprites are the preview pictures for seeking: one encrypted JPEG for each key window, with the
// first frame of each of its segments from left to right.
type Sprites struct {
	Width    int       `json:"width"` // of a single picture
	Height   int       `json:"height"`
	Playlist Blob      `json:"playlist"`
	Segments []Segment `json:"segments"`
}

// RenditionContent is one rendition's playlist, init segment and segments.
type RenditionContent struct {
	Rendition
	Codecs           string    `json:"codecs"` // RFC 6381
	FrameRate        float64   `json:"frame_rate,omitempty"`
	Bandwidth        int       `json:"bandwidth"`         // measured peak, bits a second
	AverageBandwidth int       `json:"average_bandwidth"` // measured
	Playlist         Blob      `json:"playlist"`
	Init             Blob      `json:"init"`
	Segments         []Segment `json:"segments"`
}

// Segment is one encrypted CMAF media segment.
type Segment struct {
	Blob
	Duration time.Duration `json:"duration"`
	Window   int           `json:"key_window"`
	Take     *Take         `json:"take,omitempty"` // that begins with it, in a show
	// B is variant B, in a traced file. Sound and captions differ from A only by their key.
	B *Blob `json:"variant_b,omitempty"`
}

// Blob refers to content-addressed bytes. Up to 1 MiB it is one raw IPFS block without Leaves.
// A larger one is a UnixFS file, whose content is the concatenation of the raw blocks in Leaves.
type Blob struct {
	CID    string `json:"cid"`
	Size   int64  `json:"size"`
	Leaves []Leaf `json:"leaves,omitempty"`
}

// Leaf is one raw block of a Blob.
type Leaf struct {
	CID  string `json:"cid"`
	Size int64  `json:"size"`
}

// Blocks lists the raw blocks to fetch, in order.
func (b Blob) Blocks() []Leaf {
	if len(b.Leaves) == 0 {
		return []Leaf{{CID: b.CID, Size: b.Size}}
	}
	return b.Leaves
}

// IsBeginning reports whether this is only the beginning of a video. Then it has no playlists of renditions, and edges
// write them. If Whole is set, more will follow.
func (m *Manifest) IsBeginning() bool {
	return len(m.Renditions) > 0 && m.Renditions[0].Playlist.CID == ""
}

// CaptionsIn finds the captions of a folder, nil if there are none.
func (m *Manifest) CaptionsIn(folder string) *Captions {
	for i := range m.Captions {
		if m.Captions[i].Folder == folder {
			return &m.Captions[i]
		}
	}
	return nil
}

// Rendition finds a rendition's content by name, nil if there is none.
func (m *Manifest) Rendition(name string) *RenditionContent {
	all := m.Renditions
	if m.AV1 != nil && strings.HasPrefix(name, AV1Prefix) {
		all = m.AV1.Renditions
	}
	for i := range all {
		if all[i].Name == name {
			return &all[i]
		}
	}
	return nil
}
