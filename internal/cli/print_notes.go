package cli

import (
	"fmt"
	"io"

	"github.com/streamgate/streamgate/internal/textfile"
)

// printNotes prints what a reader left out or changed, one note a line.
func printNotes(w io.Writer, notes []textfile.Note) {
	for _, n := range notes {
		line := "changed"
		switch n.Kind {
		case textfile.NoteLeftOut:
			line = "left out"
		case textfile.NoteNotice:
			line = "note"
		}
		if n.Line > 0 {
			line = fmt.Sprintf("line %d: %s", n.Line, line)
		}
		if n.Text != "" {
			line += ` "` + n.Text + `"`
		}
		fmt.Fprintln(w, printable(line+": "+n.Reason))
	}
}
