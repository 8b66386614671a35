package video

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/language"

	"github.com/streamgate/streamgate/internal/model"
)

// sameLength is how much the length of a new file may differ for captions and chapters to fit.
const sameLength = time.Second

// keepDetails carries the captions and chapters of v over to its new manifest, and returns notes on what the creator
// should check. Tracks are the captions that v had with the old manifest; texts has the revisions that StoreTexts
// stored for them.
func keepDetails(v *model.Video, old *model.Manifest, tracks []model.Caption, texts map[string]string) (notes []string) {
	say := func(format string, names []string, args ...any) {
		if len(names) > 0 {
			notes = append(notes, fmt.Sprintf(format, append(args, strings.Join(names, ", "))...))
		}
	}
	longer := v.Manifest.Duration - old.Duration
	differs := longer.Abs() > sameLength

	own := v.Manifest.TextTracks()
	var kept, superseded, lost []string
	v.Captions = nil
	for _, c := range tracks {
		name := captionsName(c)
		c.Revision = cmp.Or(texts[c.ID], c.Revision)
		if c.Source == model.FromFile {
			if slices.ContainsFunc(own, func(o model.Caption) bool { return sameLanguage(o.Language, c.Language) }) {
				superseded = append(superseded, name)
				continue
			}
			if c.Revision == "" || len(own)+len(tracks) > maxCaptions {
				lost = append(lost, name)
				continue
			}
			c = asUpload(c, old.Number())
		}
		c.NeedsReview = c.NeedsReview || differs
		v.Captions, kept = append(v.Captions, c), append(kept, name)
	}
	addUploads(v)
	say("the new file's own captions replace those of the old file (%s)", superseded)
	say("captions of the old file could not be kept (%s): upload them again", lost)

	if differs {
		say("the new file is %s: the captions were kept (%s), so check that they still fit", kept, difference(longer))
	}
	if late := len(v.Chapters) - len(v.ChaptersShown()); late > 0 {
		notes = append(notes, fmt.Sprintf("chapters that start after the end of the new file were kept, but viewers do not see them (%d of %d)", late, len(v.Chapters)))
	} else if differs && len(v.Chapters) > 0 {
		notes = append(notes, fmt.Sprintf("the new file is %s: check that the chapters still fit", difference(longer)))
	}
	return notes
}

// moveDetails is keepDetails for a video that was trimmed to an excerpt. Texts is from StoreTrimmedTexts.
func moveDetails(v *model.Video, e model.Excerpt, tracks []model.Caption, texts map[string]string) (notes []string) {
	var removed []string
	v.Captions = nil
	for _, c := range tracks {
		c.Revision = texts[c.ID]
		if c.Revision == "" {
			removed = append(removed, captionsName(c))
			continue
		}
		if c.Source == model.FromFile {
			c = asUpload(c, e.File)
		}
		v.Captions = append(v.Captions, c)
	}
	addUploads(v)
	if len(removed) > 0 {
		notes = append(notes, fmt.Sprintf("captions with no text in the kept part were removed (%s)", strings.Join(removed, ", ")))
	}
	before := len(v.Chapters)
	v.Chapters = e.Chapters(v.Chapters)
	if len(v.Chapters) < before {
		notes = append(notes, fmt.Sprintf("chapters outside the kept part were removed (%d of %d)", before-len(v.Chapters), before))
	}
	return notes
}

func captionsName(c model.Caption) string {
	return cmp.Or(strings.TrimSpace(c.Label+" "+c.Language), c.ID)
}

// asUpload renames a track that came with the file of this number, because the tracks of each file are numbered from 0.
func asUpload(c model.Caption, file int) model.Caption {
	c.ID, c.Source = fmt.Sprintf("f%dt%s", file, c.ID), model.FromUpload
	return c
}

// sameLanguage compares tags such as de and ger.
func sameLanguage(a, b string) bool { return a == b || language.Make(a) == language.Make(b) }

func difference(longer time.Duration) string {
	word := "longer"
	if longer < 0 {
		word = "shorter"
	}
	return fmt.Sprintf("%.0f s %s", math.Round(longer.Abs().Seconds()), word)
}
