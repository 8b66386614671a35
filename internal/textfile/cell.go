package textfile

import (
	"regexp"
	"strings"
)

// notText matches what a spreadsheet would not keep as text: the start of a formula, also in full-width characters and
// after spaces, and whole cells that it would turn into a number, a date, a time or a truth value.
var notText = regexp.MustCompile(`^[\pZ\pC]*[-=+@－＝＋＠]|^\p{Cc}|^[ .(\p{Sc}]*\d[\d .,:/%)eE+-]*$|^(?i:true|false)$`)

// Cell quotes a text for a CSV file, with an apostrophe in front if it would not stay text.
func Cell(text string) string {
	if notText.MatchString(text) {
		text = "'" + text
	}
	return `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
}

// splitFormula would begin a formula in a spreadsheet that splits a line at semicolons.
var splitFormula = regexp.MustCompile(`;([\pZ\pC"]*[-=+@－＝＋＠])`)

// LaterCell is Cell for any but the first cell of a line, whose quotes such a spreadsheet ignores.
func LaterCell(text string) string { return Cell(splitFormula.ReplaceAllString(text, ";'$1")) }
