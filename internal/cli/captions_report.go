package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/textfile"
)

// captionsReport says how the origin read a file of captions.
type captionsReport struct {
	Format   string  `json:"format"`
	Encoding string  `json:"encoding"`
	Count    int     `json:"count"`
	Start    float64 `json:"start"`
	End      float64 `json:"end"`
	Preview  []struct {
		Start  float64 `json:"start"`
		End    float64 `json:"end"`
		Text   string  `json:"text"`
		WebVTT string  `json:"webvtt"`
	} `json:"preview"`
	Notes []textfile.Note `json:"notes"`
}

// print writes a summary, the first captions if preview is true, and the notes.
func (r captionsReport) print(w io.Writer, preview bool) {
	noun := "captions"
	if r.Count == 1 {
		noun = "caption"
	}
	fmt.Fprintln(w, kit.Printable(fmt.Sprintf("Read %d %s from %s to %s (%s, %s).", r.Count, noun, cueTime(r.Start), cueTime(r.End), r.Format, r.Encoding)))
	if preview {
		for _, c := range r.Preview {
			fmt.Fprintf(w, "  %s  %s\n", cueTime(c.Start), kit.Printable(strings.ReplaceAll(c.Text, "\n", " / ")))
		}
	}
	kit.PrintNotes(w, r.Notes)
}

// cueTime formats seconds as WebVTT does.
func cueTime(seconds float64) string {
	ms := int64(seconds*1000 + 0.5)
	return fmt.Sprintf("%02d:%02d:%02d.%03d", ms/3_600_000, ms/60_000%60, ms/1000%60, ms%1000)
}
