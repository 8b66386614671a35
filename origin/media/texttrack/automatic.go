package texttrack

import (
	"cmp"
	"context"
	"slices"
	"unicode"

	"golang.org/x/text/language"
	"golang.org/x/text/language/display"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/caption"
)

// automaticLabels has the labels in the player's languages. They are in the track's own language, as its name is in menus.
var automaticLabels = map[string]string{
	"en": "English (automatic)",
	"de": "Deutsch (automatisch)",
	"es": "Español (automático)",
	"fr": "Français (automatique)",
	"pt": "Português (automático)",
	"ja": "日本語（自動生成）",
	"zh": "中文（自动生成）",
}

// automaticLabel marks a track in every player, because playlists carry it.
func automaticLabel(spoken language.Tag) string {
	base, _ := spoken.Base()
	name := []rune(cmp.Or(display.Self.Name(spoken), spoken.String()))
	name[0] = unicode.ToTitle(name[0])
	return cmp.Or(automaticLabels[base.String()], string(name)+" (auto)")
}

func hasAutomaticLabel(c model.Caption) bool {
	return c.Automatic && c.Label == automaticLabel(language.Make(c.Language))
}

// PutAutomatic saves generated captions for the file with a number, and fails with Conflict if the video has another one.
// They replace only a track in the same language that was generated too, and that nobody has corrected.
func (t Tracks) PutAutomatic(ctx context.Context, id model.VideoID, file int, spoken language.Tag, cues []caption.Cue) (model.Caption, error) {
	const op = "origin/media/texttrack.PutAutomatic"
	revision, err := t.Catalog.PutText(ctx, id, model.AutomaticText, caption.File(cues))
	if err != nil {
		return model.Caption{}, fault.Wrap(op, err)
	}

	track := model.Caption{ID: newID(), Language: spoken.String(), Label: automaticLabel(spoken), Source: model.FromUpload,
		Revision: revision, Automatic: true}
	v, err := t.Setter.PutAutomaticCaptions(ctx, id, file, track)
	if err != nil {
		return track, fault.Wrap(op, err)
	}

	all := v.TextTracks()
	if i := slices.IndexFunc(all, func(c model.Caption) bool { return c.Automatic && c.Language == track.Language }); i >= 0 {
		track = all[i] // with the id of the one that it has replaced
	}
	return track, fault.Wrap(op, t.keep(ctx, v))
}

// corrected returns a track whose text the creator has changed. It is theirs from then on.
func corrected(c model.Caption) model.Caption {
	if hasAutomaticLabel(c) {
		c.Label = ""
	}
	c.Automatic = false
	return c
}
