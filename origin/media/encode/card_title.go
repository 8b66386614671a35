package encode

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/rivo/uniseg"
)

// Layout of a title card.
const (
	cardColor  = "0x20242c"
	cardMargin = 60
	// cellShare is the average width of a Latin letter, as a share of the type size. Chinese and Japanese
	// characters are nearly twice as wide.
	cellShare = 0.53
)

// typeSizes are tried from the largest down. Each has a limit of lines.
var typeSizes = []struct{ size, lines int }{{72, 3}, {56, 5}, {44, 7}, {32, 14}}

// titleScript writes a title as a subtitle script. libass can draw every writing system and finds fonts for it. The title
// is escaped, so nothing in it acts as a command.
func titleScript(title string, width, height int) string {
	title = oneLine(title)
	var rows []string
	size := 0
	for _, t := range typeSizes {
		size = t.size
		rows = wrapEvenly(title, int(float64(width-2*cardMargin)/(cellShare*float64(size))))
		if len(rows) <= t.lines {
			break
		}
	}
	for i := range rows {
		rows[i] = escapeScript(rows[i])
	}
	// Wrap style 2 breaks lines only at \N. Encoding -1 detects right-to-left text.
	return fmt.Sprintf(`[Script Info]
ScriptType: v4.00+
PlayResX: %d
PlayResY: %d
WrapStyle: 2

[V4+ Styles]
Format: Name, Fontname, Fontsize, PrimaryColour, SecondaryColour, OutlineColour, BackColour, Bold, Italic, Underline, StrikeOut, ScaleX, ScaleY, Spacing, Angle, BorderStyle, Outline, Shadow, Alignment, MarginL, MarginR, MarginV, Encoding
Style: Title,DejaVu Sans,%d,&H00FFFFFF,&H00FFFFFF,&H00000000,&H00000000,0,0,0,0,100,100,0,0,1,0,0,5,%d,%d,0,-1

[Events]
Format: Layer, Start, End, Style, Name, MarginL, MarginR, MarginV, Effect, Text
Dialogue: 0,0:00:00.00,9:59:59.99,Title,,0,0,0,,%s
`, width, height, size, cardMargin, cardMargin, strings.Join(rows, `\N`))
}

// oneLine puts a title on one line and removes control characters.
func oneLine(title string) string {
	return strings.Join(strings.FieldsFunc(title, func(r rune) bool { return unicode.IsControl(r) || unicode.IsSpace(r) }), " ")
}

// escapeScript escapes braces and backslashes, which are commands for libass. An invisible word joiner separates a backslash
// from the letter after it.
func escapeScript(row string) string {
	return strings.NewReplacer(`\`, "\\\u2060", "{", `\{`, "}", `\}`).Replace(row)
}

// wrapEvenly wraps a text into rows of similar length, so that no single word is left in the last row.
func wrapEvenly(text string, cells int) []string {
	rows := wrap(text, cells)
	for narrow := cells - 1; narrow > 1; narrow-- {
		next := wrap(text, narrow)
		if len(next) > len(rows) {
			break
		}
		rows = next
	}
	return rows
}

// wrap breaks a text into rows of this many cells where the script allows it. It breaks a word only if the word is longer
// than a row.
func wrap(text string, cells int) (rows []string) {
	row, state := "", -1
	for len(text) > 0 {
		var part string
		part, text, _, state = uniseg.FirstLineSegmentInString(text, state)
		if row != "" && uniseg.StringWidth(row+strings.TrimRight(part, " ")) > cells {
			rows, row = append(rows, strings.TrimSpace(row)), ""
		}
		for g := uniseg.NewGraphemes(part); g.Next(); row += g.Str() {
			if row != "" && uniseg.StringWidth(row)+g.Width() > cells && strings.TrimSpace(g.Str()) != "" {
				rows, row = append(rows, strings.TrimSpace(row)), ""
			}
		}
	}
	return append(rows, strings.TrimSpace(row))
}
