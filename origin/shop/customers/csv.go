package customers

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/textfile"
)

// csvHeader begins with a byte order mark, without which Excel does not read UTF-8.
const csvHeader = "\ufeffname,email,pass,state,ends_utc,last_viewing_utc,last_video,since_utc,source,order_id,wallet,token_id,contract,customer,payment\r\n"

// CSV returns a line for each pass that a query selects (RFC 4180), and sorts the matches.
func (d *Directory) CSV(matches []Match, q Query) []byte {
	slices.SortFunc(matches, func(a, b Match) int { return cmp.Compare(a.Key, b.Key) })
	out := []byte(csvHeader)
	for _, c := range matches {
		var watched time.Time
		var video string
		if v := c.LastViewing; v != nil {
			watched, video = v.Time, d.titleOf(v.Video)
		}
		for _, h := range c.selected(q) {
			if q.State != "" && h.State != q.State {
				continue
			}
			var wallet string
			if !h.Wallet.IsZero() {
				wallet = evm.Checksum(h.Wallet)
			}
			text := textfile.LaterCell
			cells := []string{textfile.Cell(c.Name), text(c.Email), text(h.Name), h.State, utc(h.EndsAt), utc(watched), text(video),
				utc(h.Since), string(h.Source), text(h.Order), wallet, text(h.Token), h.Contract, c.ID, h.marksText()}
			out = append(out, strings.Join(cells, ",")+"\r\n"...)
		}
	}
	return out
}

// marksText separates the marks with spaces.
func (h *Holding) marksText() string {
	var words []string
	for _, mark := range h.Payment {
		words = append(words, string(mark))
	}
	return strings.Join(words, " ")
}

// utc writes a time as spreadsheets recognize it.
func utc(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format(time.DateTime)
}
