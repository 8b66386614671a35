package probe

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
)

// report is the part of ffprobe's report that we use.
type report struct {
	Streams  []stream
	Chapters []chapter
	Format   struct {
		Name     string `json:"format_name"`
		Start    string `json:"start_time"`
		Duration string
		Tags     map[string]string
	}
	// hidden is set if ffprobe cannot read the file itself, only a sketch of it with masked
	// tracks.
	hidden bool
}

// stream is a track of the file.
type stream struct {
	Index    int
	Type     string `json:"codec_type"`
	Codec    string `json:"codec_name"`
	Tag      string `json:"codec_tag_string"`
	Width    int
	Height   int
	SAR      string `json:"sample_aspect_ratio"`
	Fields   string `json:"field_order"`
	Transfer string `json:"color_transfer"`
	Space    string `json:"color_space"`
	Pixels   string `json:"pix_fmt"`
	TimeBase string `json:"time_base"`
	Rate     string `json:"avg_frame_rate"`
	Duration string
	Channels int
	Layout   string `json:"channel_layout"`
	Samples  string `json:"sample_rate"`
	Tags     map[string]string
	// Disposition has a 1 for each property that the track has.
	Disposition map[string]int
	SideData    []struct {
		Kind   string `json:"side_data_type"`
		Matrix string `json:"displaymatrix"`
		// Projection is that of a spherical video, and Type the packing of a stereoscopic one.
		Projection, Type any
	} `json:"side_data_list"`
	// nth is the track's number among those of its type, from 0. Covers are a type of their own.
	nth int
}

// cover reports whether a video track is a still picture that belongs to the file, such as an album cover.
func (s stream) cover() bool { return s.Disposition["attached_pic"] != 0 }

// hasAlpha reports whether a picture has an alpha channel. In an AVI it is often an unused fourth byte, always 0. ffmpeg
// shows the transparent parts of a GIF in white, as most pages do.
func (s stream) hasAlpha() bool {
	if s.Pixels == "pal8" {
		return s.Codec == "png" || s.Codec == "apng" // their palettes may have transparent colours
	}
	return slices.ContainsFunc([]string{"yuva", "gbrap", "rgba", "bgra", "argb", "abgr", "ya8", "ya16"}, func(name string) bool { return strings.HasPrefix(s.Pixels, name) })
}

// projectionNotes say that a 360° or 3D video is shown as it is stored.
func (s stream) projectionNotes() (notes []string) {
	for _, d := range s.SideData {
		switch {
		case d.Kind == "Spherical Mapping" && d.Projection != "rectilinear":
			notes = append(notes, "This 360° video is shown flat: viewers cannot look around. For a normal view, export a reframed copy.")
		case d.Kind == "Stereo 3D" && (d.Type == "side by side" || d.Type == "top and bottom"):
			notes = append(notes, "This 3D video is shown with the pictures for both eyes. For a normal view, export one of them.")
		}
	}
	return notes
}

// protected reports whether a track is marked as encrypted: by its codec tag in an MP4, or by a key id in a WebM.
func (s stream) protected() bool {
	return slices.Contains([]string{"drms", "drmi", "drmt", "encv", "enca"}, s.Tag) || s.Tags["enc_key_id"] != ""
}

// codecName returns the name of the track's codec, in a form that people can search for.
func (s stream) codecName() string {
	if s.Codec != "" && s.Codec != "unknown" && s.Codec != "none" {
		return s.Codec
	}
	if tag := strings.TrimSpace(s.Tag); tag != "" && strings.Trim(tag, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_. ") == "" {
		return tag
	}
	return "an unknown codec"
}

// readReport parses ffprobe's JSON.
func readReport(b []byte) (report, error) {
	var r report
	if err := json.Unmarshal(b, &r); err != nil {
		return r, refuse(fault.Unsupported, "the file's list of tracks cannot be read")
	}
	r.number()
	return r, nil
}

// number sets nth of all tracks.
func (r *report) number() {
	nth := map[string]int{}
	for i := range r.Streams {
		s := &r.Streams[i]
		kind := s.Type
		if s.cover() {
			kind = "cover" // ffmpeg's stream specifier V skips them
		}
		s.nth = nth[kind]
		nth[kind]++
	}
}

// language returns an ISO 639 code in lower case, empty for anything else.
func language(tag string) string {
	tag = strings.ToLower(tag)
	if len(tag) < 2 || len(tag) > 3 || tag == "und" || strings.Trim(tag, "abcdefghijklmnopqrstuvwxyz") != "" {
		return ""
	}
	return tag
}

// ratio parses two positive numbers around a separator.
func ratio(s, sep string) (num, den int64, ok bool) {
	a, b, _ := strings.Cut(s, sep)
	num, err1 := strconv.ParseInt(a, 10, 32)
	den, err2 := strconv.ParseInt(b, 10, 32)
	return num, den, err1 == nil && err2 == nil && num > 0 && den > 0
}
