package probe

import (
	"fmt"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxCaptions is how many text tracks are kept. Films with subtitles in every language have about 30.
	maxCaptions = 40
	// maxTitle is the limit for the title of a track, in letters.
	maxTitle = 60
)

// chooseCaptions chooses the text tracks, and notes the others. Most of those are pictures, as on a DVD.
func (f *finding) chooseCaptions() {
	var left []string
	reason := ""
	for _, s := range f.rep.Streams {
		if s.Type != "subtitle" {
			continue
		}
		text, lang := slices.Contains(textCodecs(), s.Codec), language(s.Tags["language"])
		if text && !f.rep.hidden && len(f.src.Captions) < maxCaptions {
			title := trackTitle(s.Tags["title"])
			f.src.Captions = append(f.src.Captions, model.CaptionSource{Index: s.nth, Codec: s.Codec, Language: lang, Title: title,
				Forced: s.Disposition["forced"] != 0, Sounds: s.Disposition["hearing_impaired"] != 0 || strings.Contains(title, "SDH")})
			continue
		}
		name := s.codecName()
		if lang != "" {
			name += ", " + lang
		}
		left = append(left, name)
		if !text {
			reason = " Only captions that are text can be kept."
		}
	}
	switch {
	case len(left) == 0:
	case len(left) == 1:
		f.src.Notes = append(f.src.Notes, "A track of captions is left out ("+left[0]+")."+reason)
	case len(left) > maxNotes:
		f.src.Notes = append(f.src.Notes, fmt.Sprintf("%d tracks of captions are left out.", len(left))+reason)
	default:
		f.src.Notes = append(f.src.Notes, fmt.Sprintf("%d tracks of captions are left out (%s).", len(left), strings.Join(left, "; "))+reason)
	}
}

// textCodecs are the codecs that origin/media/caption reads, by their ffprobe names.
func textCodecs() []string {
	return []string{"subrip", "srt", "text", "mov_text", "ass", "ssa", "webvtt"}
}

// trackTitle returns a title that fits between quotes in a playlist.
func trackTitle(s string) string {
	s = strings.Map(func(r rune) rune {
		if r == '"' {
			return '\''
		}
		if r < ' ' || r == 0x7f || r == '\uFFFD' {
			return ' '
		}
		return r
	}, s)
	letters := []rune(strings.Join(strings.Fields(s), " "))
	return strings.TrimSpace(string(letters[:min(len(letters), maxTitle)]))
}
