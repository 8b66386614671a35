// Package chapterlist reads chapters as creators have them: a list of times and titles, alone or inside a
// description; a table; WebVTT or SubRip; JSON; a cue sheet or an EDL; or the chapter files of mkvmerge and ffmpeg.
// The command line, the API and the studio all use it.
//
// Whatever it leaves out or changes is in a note with its line. The result is sorted and fits the limits of a video.
//
// # Ambiguous times
//
//   - 1.30 is minutes and seconds, unless the file has other fractions such as 12.5, or the times fit the video only as
//     seconds. A bare number among clock times is seconds.
//   - A timeline that begins at 01:00:00, past the video's end, is moved an hour earlier. A timecode's frames are
//     dropped.
//   - 01:30:00 throughout, mostly past the video's end, is 1:30, which a spreadsheet took for a time of day.
//   - Times out of order that add up to the video's length are the chapters' lengths, as in a track list.
package chapterlist

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/media/videometa"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
)

// MaxBytes is the largest file of chapters.
const MaxBytes = 1 << 20

const (
	op = "internal/media/chapterlist.Read"
	// longest is more than any video lasts, in seconds.
	longest = 1e7
	// hour is where the timeline of many editing programs begins, in seconds.
	hour = 3600
)

// Entry is a chapter and the line that has its start.
type Entry struct {
	model.Chapter
	Line int `json:"line"`
}

// List is what was read from a file. Neither slice is nil.
type List struct {
	Entries []Entry         `json:"chapters"`
	Notes   []textfile.Note `json:"notes"`
}

// Chapters returns the chapters without their lines. It is never nil.
func (l List) Chapters() []model.Chapter {
	out := make([]model.Chapter, len(l.Entries))
	for i, e := range l.Entries {
		out[i] = e.Chapter
	}
	return out
}

// Read reads a file of chapters for a video. A file without text has no chapters; one with text but no chapter is
// Invalid. Length is that of the video in seconds, 0 if it is not known.
func Read(file []byte, length float64) (List, error) {
	if len(file) > MaxBytes {
		return List{}, fault.New(op, fault.TooLarge, "the file is larger than %d bytes: is it the right file?", MaxBytes)
	}
	r := &reader{length: length}
	text, err := textfile.Guess(file, &r.notes)
	if err != nil {
		return List{}, fault.Wrap(op, err)
	}
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\u2028", "\n", "\u2029", "\n", "\ufeff", "").Replace(text)
	text = r.mendColons(text)
	r.lines = strings.Split(text, "\n")
	if err := r.parse(text); err != nil {
		return List{}, fault.Wrap(op, err)
	}
	r.resolveDots()
	r.fitTimeline()
	entries := r.entries()
	if len(entries) > videometa.MaxChapters {
		return List{}, fault.New(op, fault.TooLarge, "the list has %d chapters, limit %d", len(entries), videometa.MaxChapters)
	}
	notes := r.notes.List()
	if len(entries) == 0 && strings.TrimSpace(text) != "" {
		return List{}, noChapters(notes)
	}
	return List{Entries: entries, Notes: notes}, nil
}

// Length returns the length that Read wants for a video.
func Length(v model.Video) float64 {
	if v.Manifest == nil {
		return 0
	}
	return v.Manifest.Duration.Seconds()
}

// noChapters explains an empty result with the most telling note.
func noChapters(notes []textfile.Note) error {
	for _, n := range notes {
		if n.Kind == textfile.NoteLeftOut && n.Line > 0 && n.Reason != noTime {
			return fault.New(op, fault.Invalid, "no chapters found: line %d, %q: %s", n.Line, n.Text, n.Reason)
		}
	}
	return fault.New(op, fault.Invalid, "no chapters found: write one on each line with its start and title, such as '1:30 The first knot'")
}

// noTime is the reason for a line of other text.
const noTime = "it has no start time"

// reader holds one file while it is read.
type reader struct {
	length float64
	lines  []string
	found  []candidate
	notes  textfile.Notes
}

// candidate is a chapter as the file has it.
type candidate struct {
	line  int
	start stamp
	end   float64 // 0 unless the file has one
	title string
	// titleLine is the line of a title that has one of its own in a list, else 0.
	titleLine int
}

// parse finds the candidates, in the format that the text has.
func (r *reader) parse(text string) error {
	switch {
	case strings.HasPrefix(text, `{\rtf`):
		return fault.New(op, fault.Invalid, "this is rich text (RTF): save it as plain text, or paste the list")
	case looksLikeJSON(text):
		return r.parseJSON(text)
	case looksLikeXML(text):
		return r.parseMatroska(text)
	case hasCues(r.lines):
		r.parseCues()
	case slices.ContainsFunc(r.lines, isKeyValueChapter):
		r.parseKeyValues()
	case slices.ContainsFunc(r.lines, cueIndex.MatchString):
		r.parseCueSheet()
	case slices.ContainsFunc(r.lines, edlMarker.MatchString):
		r.parseEDL()
	case !r.parseTable(text):
		r.parseText()
	}
	return nil
}

func (r *reader) leftOut(line int, reason string, args ...any) {
	r.notes.LeftOut(line, r.lines[line-1], fmt.Sprintf(reason, args...))
}

func (r *reader) changed(line int, reason string, args ...any) {
	r.notes.Changed(line, r.lines[line-1], fmt.Sprintf(reason, args...))
}

// entries returns the candidates that a video can have, by their start.
func (r *reader) entries() []Entry {
	var kept []candidate
	lineAt, latest := map[float64]int{}, 0.0
	for _, c := range r.found {
		at := math.Round(c.start.seconds*1000) / 1000
		name, change := cleanTitle(c.title)
		reject := func(reason string, args ...any) {
			if r.leftOut(c.line, reason, args...); c.titleLine > 0 {
				r.leftOut(c.titleLine, "it is the title for line %d", c.line)
			}
		}
		switch {
		case c.start.form == impossible || !(at >= 0 && at < longest):
			reject("%.40s is not a time", c.start.text)
		case name == "":
			reject("it has no title")
		case r.length > 0 && at >= r.length:
			reject("the video ends at %s", Clock(math.Floor(r.length)))
		case lineAt[at] > 0:
			reject("the chapter in line %d also starts at %s", lineAt[at], Clock(at))
		default:
			if change != "" {
				r.changed(c.line, "%s", change)
			}
			if c.start.form == timecode {
				r.changed(c.line, "it starts at %s, without the frames of its timecode", Clock(at))
			}
			if at < latest {
				r.changed(c.line, "it was moved up to its place in time")
			}
			lineAt[at], latest = c.line, max(latest, at)
			c.start.seconds, c.title = at, name
			kept = append(kept, c)
		}
	}
	slices.SortFunc(kept, byStart)
	out := make([]Entry, len(kept))
	for i, c := range kept {
		out[i] = Entry{model.Chapter{Start: c.start.seconds, Title: c.title}, c.line}
		next := r.length
		if i+1 < len(kept) {
			next = kept[i+1].start.seconds
		}
		if c.end > 0 && next > 0 && math.Abs(next-c.end) > 1 {
			r.changed(c.line, "it ends at %s, because a chapter lasts until the next one or the end", Clock(math.Floor(next)))
		}
	}
	return out
}

// cleanTitle returns a title that a chapter can have, or "" if nothing is left, and what it changed.
func cleanTitle(text string) (name, change string) {
	name = strings.TrimSpace(strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) && unicode.IsControl(r) { // tabs and line breaks
			return ' '
		}
		return r
	}, text))
	var changes []string
	if !title.Printable(name) {
		name = strings.TrimSpace(title.Visible(name))
		changes = append(changes, "invisible characters were removed from the title")
	}
	if short := title.Short(name, title.MaxCharacters); short != name {
		name = short
		changes = append(changes, fmt.Sprintf("the title was shortened to %d characters", title.MaxCharacters))
	}
	if title.Check("", name) != nil {
		return "", ""
	}
	return name, strings.Join(changes, ", and ")
}
