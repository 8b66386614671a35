package model

import (
	"maps"
	"slices"
	"time"
)

// Source describes an uploaded file as a viewer would see it, with rotation and aspect ratio
// applied.
type Source struct {
	Demuxer    string        `json:"demuxer"` // see internal/media/container; all later reads use the same one
	Width      int           `json:"width"`   // in square pixels, after rotation
	Height     int           `json:"height"`
	Duration   time.Duration `json:"duration"`
	FrameNum   int           `json:"frame_rate_num"` // FrameNum/FrameDen is the constant frame rate of the output
	FrameDen   int           `json:"frame_rate_den"`
	VideoCodec string        `json:"video_codec"`
	Interlaced bool          `json:"interlaced,omitempty"`
	HDR        bool          `json:"hdr,omitempty"`
	Audio      []AudioSource `json:"audio"`
	// Captions are the text tracks that are kept.
	Captions  []CaptionSource `json:"captions,omitempty"`
	SizeBytes int64           `json:"size_bytes"`
	// Chapters are those in the file. Only the video stores them, if it has none of its own.
	Chapters []Chapter `json:"-"`
	// Picture is the index of the video track that is used, counted from 0.
	Picture int `json:"picture,omitempty"`
	// Turned is the orientation of the picture in the file, such as Upright. It is empty in
	// plans of older releases.
	Turned string `json:"turned,omitempty"`
	// Matrix is ffmpeg's name of the colour matrix.
	Matrix string `json:"matrix,omitempty"`
	// Curve is ffmpeg's name of the HDR transfer function.
	Curve string `json:"curve,omitempty"`
	// Alpha is true if the video has transparency, which is shown as black.
	Alpha bool `json:"alpha,omitempty"`
	// X264Build is set if the decoder must work around a fault of that build of x264.
	X264Build int `json:"x264_build,omitempty"`
	// Lead is the time until the first key frame. Held is how long the last frame is repeated,
	// because the audio is longer.
	Lead time.Duration `json:"lead,omitempty"`
	Held time.Duration `json:"held,omitempty"`
	// Copied is true if the file has no reliable index, so chunks are made from a remuxed copy.
	Copied bool `json:"copied,omitempty"`
	// Card is the picture for a file with audio only, nil for a video.
	Card *Card `json:"card,omitempty"`
	// Notes tell the creator what is left out of the video or changed, one sentence each.
	Notes []string `json:"notes,omitempty"`
}

// AlphaDecoder returns the ffmpeg decoder that keeps transparency, for codecs whose default
// decoder drops it; empty for all others.
func AlphaDecoder(codec string) string {
	return map[string]string{"vp8": "libvpx", "vp9": "libvpx-vp9"}[codec]
}

// Card is the still picture of a file with audio only.
type Card struct {
	Cover bool   `json:"cover"`           // the file's cover art; if false, the title on a plain background
	Title string `json:"title,omitempty"` // as of the time of planning
}

// Orientations of the picture in a file.
const (
	Upright     = "upright"
	UpsideDown  = "upside-down"
	Mirrored    = "mirrored"     // left and right are swapped
	Flipped     = "flipped"      // top and bottom are swapped
	TurnedRight = "turned-right" // needs a quarter turn to the right
	TurnedLeft  = "turned-left"  // needs a quarter turn to the left
	Transposed  = "transposed"   // mirrored along the diagonal from top left to bottom right
	Transversed = "transversed"  // mirrored along the other diagonal
)

// CaptionSource is one text track of a source.
type CaptionSource struct {
	Index    int    `json:"index"` // among the subtitle tracks, from 0
	Codec    string `json:"codec"`
	Language string `json:"language,omitempty"`
	Title    string `json:"title,omitempty"`
	// Forced tracks only have what every viewer needs, such as translated signs.
	Forced bool `json:"forced,omitempty"`
	// Sounds is true if the track also describes sounds, for viewers who do not hear.
	Sounds bool `json:"sounds,omitempty"`
}

// Plan is the ladder of a video and the chunks to transcode. It is stored, so that a restart
// continues with the same plan.
type Plan struct {
	Source     Source      `json:"source"`
	Renditions []Rendition `json:"renditions"` // video, highest first, then audio
	Frames     int         `json:"frames"`     // of the whole video, at the constant frame rate
	GOP        int         `json:"gop_frames"` // frames in a segment, about origin.segment_seconds long
	Chunks     []Chunk     `json:"chunks"`
	KeyWindow  int         `json:"key_window_segments"` // segments under one content key
	// AV1Encoder is the name and version of the encoder, in the plan of an AV1 ladder. Such a plan is not stored.
	AV1Encoder string `json:"av1_encoder,omitempty"`
	// Traced is true if each video rendition is encoded in two variants.
	Traced bool `json:"traced,omitempty"`
}

// Ready returns how many segments are finished in all renditions, from the beginning of the video and in whole key
// windows. Done has the numbers of the finished chunks.
func (p Plan) Ready(done []int) int {
	if p.KeyWindow < 1 || len(p.Chunks) == 0 {
		return 0
	}
	ready := map[string]int{} // by audio rendition; those of video are made together and have the name ""
	for _, c := range p.Chunks {
		n := ready[c.Audio]
		if c.FirstSegment == n && slices.Contains(done, c.Number) {
			n += c.Segments
		}
		ready[c.Audio] = n
	}
	return slices.Min(slices.Collect(maps.Values(ready))) / p.KeyWindow * p.KeyWindow
}

// RenditionKind is video or audio.
type RenditionKind string

// The kinds of rendition.
const (
	VideoRendition RenditionKind = "video"
	AudioRendition RenditionKind = "audio"
)

// Rendition is one encoding of a video. Name is its folder under /play/.
type Rendition struct {
	Name       string        `json:"name"` // 1080p, 720p, audio, audio-fra …
	Kind       RenditionKind `json:"kind"`
	Width      int           `json:"width,omitempty"`
	Height     int           `json:"height,omitempty"`
	CRF        int           `json:"crf,omitempty"`
	MaxBitrate int           `json:"max_bitrate,omitempty"` // bits a second
	Bitrate    int           `json:"bitrate,omitempty"`     // audio, bits a second
	Track      int           `json:"track,omitempty"`       // audio: AudioSource.Index
	Language   string        `json:"language,omitempty"`
	// Title and Role are set only if viewers can choose among audio renditions.
	Title string    `json:"title,omitempty"`
	Role  AudioRole `json:"role,omitempty"`
}

// Chunk is the work of one transcode worker: frames [First, First+Count) of all video
// renditions, or segments of an audio track.
type Chunk struct {
	Number       int    `json:"number"`
	Audio        string `json:"audio,omitempty"` // rendition name; then the frame fields are 0
	First        int    `json:"first_frame"`
	Count        int    `json:"frames"`
	FirstSegment int    `json:"first_segment"`
	Segments     int    `json:"segments"`
}
