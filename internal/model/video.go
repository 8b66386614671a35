package model

import (
	"encoding/json"
	"time"
)

// Video is a video's record in the catalog. Only the video's actor changes it.
type Video struct {
	ID        VideoID    `json:"id"`
	Title     string     `json:"title"`
	Creator   string     `json:"creator"` // wallet or "admin"
	State     VideoState `json:"state"`
	Reason    string     `json:"reason,omitempty"` // why it failed
	Epoch     uint64     `json:"epoch"`            // writes with an older epoch are rejected
	Version   uint64     `json:"version"`          // increases with every write
	CreatedAt time.Time  `json:"created_at"`
	UpdatedAt time.Time  `json:"updated_at"`
	Upload    string     `json:"upload,omitempty"` // id of the tus upload
	Supply
	Source   *Source   `json:"source,omitempty"`
	Plan     *Plan     `json:"plan,omitempty"`
	Done     []int     `json:"chunks_done,omitempty"` // numbers of the finished chunks
	Manifest *Manifest `json:"manifest,omitempty"`
	// Beginning is what is packaged while the rest is transcoded. Only the catalog stores it, next to the manifests.
	Beginning *Manifest `json:"-"`
	// Playable is true if viewers can watch the video, or the part of it that is ready. The catalog sets it.
	Playable bool            `json:"playable,omitempty"`
	Gate     json.RawMessage `json:"gate,omitempty"` // in the form of gate.Read
	// NextGate is a wider gate that was set while a new file was being prepared.
	NextGate *NextGate `json:"next_gate,omitempty"`
	// Publish is true if the video is to be published as soon as it is packaged and gated.
	Publish bool `json:"publish"`
	// Listed is true if the edges' home page lists the video.
	Listed bool `json:"listed"`
	// Poster is the creator's picture, nil for the default one.
	Poster *Blob `json:"poster,omitempty"`
	// PosterFrame is set if Poster was taken from the video.
	PosterFrame *Frame `json:"poster_frame,omitempty"`
	// Offer tells refused viewers where they get a pass; nil for nowhere.
	Offer *Offer `json:"offer,omitempty"`
	// Sites are the sites whose pages may show the video, besides those of the creator's list for
	// all videos.
	Sites []Site `json:"sites,omitempty"`
	PublicDetails
	// TrailerOf is the video from whose first minutes this trailer was made, and which it follows.
	TrailerOf VideoID  `json:"trailer_of,omitempty"`
	Series    SeriesID `json:"series,omitempty"`
	// Free keeps the gate of its series from the video. Use IsFree to read it.
	Free bool `json:"free,omitempty"`
	// JoinedAt is when the video joined its series. It is zero if an earlier release put it there.
	JoinedAt time.Time `json:"series_joined_at,omitzero"`
	// ExternalID and Metadata are for the creator's own programs. Viewers never see them.
	ExternalID string            `json:"external_id,omitempty"`
	Metadata   map[string]string `json:"metadata,omitempty"`
	// PublishAt is when Publish becomes true, zero for never.
	PublishAt time.Time `json:"publish_at,omitzero"`
	// Announce is true if viewers see title, poster and time of a scheduled video. It ends when the schedule is
	// cancelled or the video is unpublished.
	Announce bool `json:"announce,omitempty"`
	// Captions are the text tracks as the creator wants them, nil for those in the manifest.
	Captions []Caption `json:"captions,omitzero"`
	// CaptionsPending is true until the manifest has them.
	CaptionsPending bool `json:"captions_pending,omitempty"`
	// Replaces is set if this record prepares a new file for another video. Lists leave it out.
	Replaces *Replaces `json:"replaces,omitempty"`
	// Replacement is the record that prepares a new file for this video.
	Replacement VideoID   `json:"replacement,omitempty"`
	Replaced    *Replaced `json:"replaced,omitempty"`
	// Previous are the contents that some viewers still watch, oldest first.
	Previous []OldCut `json:"previous,omitempty"`
	// Kept are the earlier files that stay for tracing.
	Kept []KeptFile `json:"kept,omitempty"`
	// ReservedWindows is the first key window that no undo has set aside.
	ReservedWindows int   `json:"reserved_key_windows,omitempty"`
	Show            *Show `json:"show,omitempty"` // nil for an upload
	// AV1 is whether the video's files get an AV1 ladder, nil to follow origin.av1.
	AV1       *bool     `json:"av1,omitempty"`
	AV1Status AV1Status `json:"av1_status,omitzero"`
	// Trace is whether the video's next file is traced. Traced says so of the one that it has; the catalog sets it.
	Trace  bool `json:"trace,omitempty"`
	Traced bool `json:"traced,omitempty"`
	// WatchURL is the page for viewers. Only the creators' API sets it.
	WatchURL string `json:"watch_url,omitempty"`
}

// PublicGate is the stored gate of a video that everybody may watch.
const PublicGate = `{"public":true}`

// IsFree reports whether the video is a free episode. Release 0.4 gives such a video the gate of its series and leaves
// Free set. It then stays gated, because an upgrade must not open it again.
func (v Video) IsFree() bool { return v.Free && string(v.Gate) == PublicGate }

// VideoState is the processing state of a video.
type VideoState string

// The states of a video, in order. Any of them may be followed by Failed.
const (
	Created     VideoState = "created"     // nothing uploaded yet
	Uploading   VideoState = "uploading"   // the upload is in progress
	Uploaded    VideoState = "uploaded"    // the upload is complete
	Probed      VideoState = "probed"      // the file is analysed and the work planned
	Transcoding VideoState = "transcoding" // chunks are being transcoded
	Packaged    VideoState = "packaged"    // segments are encrypted and stored
	Published   VideoState = "published"   // viewers can watch it
	Failed      VideoState = "failed"      // see Reason
)

// PublicVideo is what origins send to edges about a published video. The catalog's feed
// announces newer versions.
type PublicVideo struct {
	ID       VideoID         `json:"id"`
	Title    string          `json:"title"`
	Version  uint64          `json:"version"`
	Gate     json.RawMessage `json:"gate"`
	Manifest *Manifest       `json:"manifest"`
	// Poster is the public picture, nil if there is none. Origins set Manifest.Poster to the same picture.
	Poster *Blob `json:"poster,omitempty"`
	// Blurred is true if Poster is the blurred frame.
	Blurred bool `json:"blurred,omitempty"`
	// Sites are all sites whose pages may show the video.
	Sites []Site `json:"sites,omitempty"`
	PublicDetails
	// TrailerIsOpening is true if the trailer is the beginning of the current file.
	TrailerIsOpening bool `json:"trailer_is_opening,omitempty"`
	// Previous are the contents that the video had until its file was replaced, for viewers who had begun with them.
	Previous []*Manifest `json:"previous,omitempty"`
	// Earlier says who may finish each of Previous, oldest first.
	Earlier []EarlierFile `json:"earlier,omitempty"`
	// Still is a frame of the video, only for those who may watch it.
	Still *Blob `json:"still,omitempty"`
	// Offer tells refused viewers where they get a pass.
	Offer *Offer `json:"offer,omitempty"`
	Passkeys
	// ForWallets is as in Audience.
	ForWallets bool `json:"for_wallets,omitempty"`
	// Series is not for viewers: see SeriesVisibility.
	Series SeriesID `json:"series,omitempty"`
	// Upcoming is set, instead of Manifest, in the announcement of a video.
	Upcoming *Upcoming `json:"upcoming,omitempty"`
}

// Passkeys says how passkeys can open a video. It is zero unless the gate names a pass that they can have.
type Passkeys struct {
	PasskeyDomain string `json:"passkey_domain,omitempty"`
	// ClaimPage is the origin's page on which a passkey gets a free pass of PasskeyPasses.
	ClaimPage     string     `json:"claim_page,omitempty"`
	PasskeyPasses []TokenRef `json:"passkey_passes,omitempty"`
	// RecoveryPage is where buyers ask for their links again; empty if the origin sends no email.
	RecoveryPage string `json:"recovery_page,omitempty"`
	// AccountPage is where holders sign in by email; empty if none can. It needs no PasskeyDomain.
	AccountPage string `json:"account_page,omitempty"`
	// SiteMoved is set if some customers have their passes on passkeys of an earlier domain.
	SiteMoved bool `json:"site_moved,omitempty"`
}

// Progress is how much of the work is done until a video is packaged.
type Progress struct {
	Video   VideoID       `json:"video"`
	State   VideoState    `json:"state"`
	Stage   string        `json:"stage"`   // upload, probe, transcode, package, done
	Percent float64       `json:"percent"` // of all stages together, 0 to 100
	ETA     time.Duration `json:"eta"`     // 0 if unknown
	Reason  string        `json:"reason,omitempty"`
	Waiting string        `json:"waiting,omitempty"` // why the fetch of its file has paused
}
