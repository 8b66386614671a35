// Package container lists the media containers that can be uploaded.
//
// ffmpeg's demuxers of these containers open no other files. Playlists, image sequences and
// edit lists are not accepted, because they can name any file on the machine. The codecs
// inside do not matter, as long as ffmpeg decodes them.
package container

import (
	"slices"
	"strings"
)

// Container is a container format.
type Container struct {
	// Name is its common name.
	Name string `json:"name"`
	// Demuxer is the name of its demuxer, as ffmpeg's -f expects it.
	Demuxer string `json:"-"`
	// Endings are its file extensions, in lower case, without the dot.
	Endings []string `json:"endings"`
	// Sound is true for audio files. Their video shows the cover, or a card with the title.
	Sound bool `json:"sound,omitempty"`
}

// All lists the containers, the most common ones first.
func All() []Container {
	return []Container{
		{Name: "MP4 and MOV", Demuxer: "mov", Endings: []string{"mp4", "mov", "m4v", "m4a", "m4b", "3gp", "3g2", "qt", "f4v", "insv", "lrv"}},
		{Name: "Matroska and WebM", Demuxer: "matroska", Endings: []string{"mkv", "webm", "mka", "weba"}},
		{Name: "MPEG transport stream (AVCHD, TV)", Demuxer: "mpegts", Endings: []string{"ts", "mts", "m2ts", "m2t", "trp", "tod"}},
		{Name: "MPEG program stream (DVD)", Demuxer: "mpeg", Endings: []string{"mpg", "mpeg", "m2p", "vob", "vro", "mod"}},
		{Name: "AVI", Demuxer: "avi", Endings: []string{"avi", "divx"}},
		{Name: "Windows Media", Demuxer: "asf", Endings: []string{"wmv", "asf", "wma"}},
		{Name: "Flash video", Demuxer: "flv", Endings: []string{"flv"}},
		{Name: "MXF", Demuxer: "mxf", Endings: []string{"mxf"}},
		{Name: "DV", Demuxer: "dv", Endings: []string{"dv"}},
		{Name: "Ogg", Demuxer: "ogg", Endings: []string{"ogv", "ogm", "ogg", "oga", "opus", "spx"}},
		{Name: "GIF", Demuxer: "gif", Endings: []string{"gif"}},
		{Name: "Animated PNG", Demuxer: "apng", Endings: []string{"apng"}},
		{Name: "MP3", Demuxer: "mp3", Endings: []string{"mp3"}, Sound: true},
		{Name: "WAV", Demuxer: "wav", Endings: []string{"wav"}, Sound: true},
		{Name: "AAC", Demuxer: "aac", Endings: []string{"aac"}, Sound: true},
		{Name: "FLAC", Demuxer: "flac", Endings: []string{"flac"}, Sound: true},
		{Name: "AIFF", Demuxer: "aiff", Endings: []string{"aif", "aiff", "aifc"}, Sound: true},
		{Name: "CAF", Demuxer: "caf", Endings: []string{"caf"}, Sound: true},
		{Name: "AMR", Demuxer: "amr", Endings: []string{"amr"}, Sound: true},
	}
}

// Of finds a container by one of the demuxer names in a comma-separated list.
func Of(names string) (Container, bool) {
	for _, name := range strings.Split(names, ",") {
		if i := slices.IndexFunc(All(), func(c Container) bool { return c.Demuxer == name }); i >= 0 {
			return All()[i], true
		}
	}
	return Container{}, false
}

// Names lists the common names, for a message.
func Names() string {
	var names []string
	for _, c := range All() {
		names = append(names, c.Name)
	}
	return strings.Join(names, ", ")
}

// Demuxers lists the demuxers for ffmpeg's -format_whitelist.
func Demuxers() string {
	var names []string
	for _, c := range All() {
		names = append(names, c.Demuxer)
	}
	return strings.Join(names, ",")
}

// ByEnding finds a container by a file extension, without the dot.
func ByEnding(ending string) (Container, bool) {
	for _, c := range All() {
		if slices.Contains(c.Endings, strings.ToLower(ending)) {
			return c, true
		}
	}
	return Container{}, false
}
