package textfile

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"
)

// NoteKind says what a reader did with a part of its input.
type NoteKind string

// The kinds of notes.
const (
	NoteLeftOut NoteKind = "left_out"
	NoteChanged NoteKind = "changed"
	NoteNotice  NoteKind = "notice" // it was taken as it is, but deserves a look
)

const (
	// MaxNotes is how many notes of one file are listed. Further ones are only counted.
	MaxNotes = 200
	// maxQuote is how many characters of the input a note quotes.
	maxQuote = 120
)

// Note reports a part of a file that a reader left out or changed.
type Note struct {
	// Line counts from 1. It is 0 for a note about the whole file.
	Line int      `json:"line,omitempty"`
	Kind NoteKind `json:"kind"`
	// Text quotes the input. It is not trusted.
	Text   string `json:"text,omitempty"`
	Reason string `json:"reason"`
}

// Notes collects the notes of one file in bounded memory. The zero value is ready to use.
type Notes struct {
	// Limit replaces MaxNotes if it is greater.
	Limit int

	listed []Note
	beyond map[NoteKind]int // the limit
}

// LeftOut notes that text, in a line, is not in the result.
func (n *Notes) LeftOut(line int, text, reason string) { n.add(line, NoteLeftOut, text, reason) }

// Changed notes that text, in a line, is in the result in another form.
func (n *Notes) Changed(line int, text, reason string) { n.add(line, NoteChanged, text, reason) }

// Notice notes something about text, in a line, that did not change the result.
func (n *Notes) Notice(line int, text, reason string) { n.add(line, NoteNotice, text, reason) }

func (n *Notes) add(line int, kind NoteKind, text, reason string) {
	if len(n.listed) < max(MaxNotes, n.Limit) || line == 0 { // a file has few notes about all of it, and they matter most
		n.listed = append(n.listed, Note{Line: line, Kind: kind, Text: quote(text), Reason: reason})
		return
	}
	if n.beyond == nil {
		n.beyond = map[NoteKind]int{}
	}
	n.beyond[kind]++
}

// List returns the notes by line, followed by a count of those beyond the limit. It is never nil.
func (n *Notes) List() []Note {
	all := append([]Note{}, n.listed...)
	slices.SortStableFunc(all, func(a, b Note) int { return a.Line - b.Line })
	for _, kind := range []NoteKind{NoteLeftOut, NoteChanged, NoteNotice} {
		if more := n.beyond[kind]; more > 0 {
			all = append(all, Note{Kind: kind, Reason: fmt.Sprintf("%d more, not listed here", more)})
		}
	}
	return all
}

// quote returns the start of a text as one line of valid UTF-8.
func quote(text string) string {
	text = strings.TrimSpace(text)
	cut := len(text) > utf8.UTFMax*maxQuote
	if cut {
		text = text[:utf8.UTFMax*maxQuote]
	}
	runes := []rune(strings.Join(strings.Fields(text), " "))
	if cut || len(runes) > maxQuote {
		return string(runes[:min(len(runes), maxQuote)]) + "…"
	}
	return string(runes)
}
