// Package cmcd reads Common Media Client Data (CTA-5004, versions 1 and 2), with which players
// report on playback. The data comes as a query parameter, as four header fields, or as reports of
// events.
//
// It is used only for metrics. Session and content ids are not read.
package cmcd

import (
	"bufio"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	maxBytes   = 2 << 10 // of one set of keys
	maxKeys    = 64
	maxReports = 64 // lines of one POST
	// cutoffKey is not part of CTA-5004. Its value is the time in milliseconds from the notice
	// that the right to watch was lost until the picture was gone.
	cutoffKey = "com.streamgate-cutoff"
)

// data maps keys to values as received, but strings are without their quotes.
type data map[string]string

// Playback is what a player reported.
type Playback struct {
	Started    bool
	StartupMS  float64 // from the viewer's request to play until the first frame
	Stalled    bool
	Experience model.Experience
}

// Request records the data that a media request carries, if any. Proto is the label of its protocol.
func (m *Metrics) Request(r *http.Request, proto string) Playback {
	text := ""
	if strings.Contains(r.URL.RawQuery, "CMCD=") {
		if q, err := url.ParseQuery(r.URL.RawQuery); err == nil {
			text = q.Get("CMCD")
		}
	} else {
		for _, name := range []string{"Cmcd-Request", "Cmcd-Object", "Cmcd-Session", "Cmcd-Status"} {
			if v := r.Header[name]; len(v) > 0 {
				text += "," + v[0]
			}
		}
	}
	if text == "" {
		return Playback{}
	}
	return m.record(parse(strings.TrimPrefix(text, ",")), proto)
}

// Reports records the events in the body of a report, which has one a line, and calls each with them.
// It ignores lines after the 64th.
func (m *Metrics) Reports(body io.Reader, proto string, each func(Playback)) error {
	lines := bufio.NewScanner(body)
	lines.Buffer(make([]byte, 0, maxBytes), maxBytes)
	for n := 0; n < maxReports && lines.Scan(); n++ {
		each(m.record(parse(lines.Text()), proto))
	}
	if lines.Err() != nil {
		return fault.New("edge/reports/cmcd.Reports", fault.TooLarge, "the body or one of its lines is too long; a line may have %d bytes", maxBytes)
	}
	return nil
}

// parse reads a dictionary of structured fields (RFC 9651), as far as CMCD uses them. It skips
// what it cannot read.
func parse(s string) data {
	out := data{}
	if len(s) > maxBytes {
		return out
	}
	for len(s) > 0 && len(out) < maxKeys {
		var member string
		member, s = cutMember(s)
		key, value, has := strings.Cut(strings.TrimSpace(member), "=")
		if !has {
			key, _, _ = strings.Cut(key, ";") // a key without a value is true
			value = "?1"
		}
		if key != "" {
			out[key] = bare(value)
		}
	}
	return out
}

// cutMember cuts s at the first comma outside of strings and inner lists.
func cutMember(s string) (member, rest string) {
	quoted, depth := false, 0
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case quoted && c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case quoted:
		case c == '(':
			depth++
		case c == ')':
			depth--
		case c == ',' && depth <= 0:
			return s[:i], s[i+1:]
		}
	}
	return s, ""
}

// bare removes a value's parameters. For an inner list, it returns the first item.
func bare(v string) string {
	if inner, ok := strings.CutPrefix(v, "("); ok {
		inner, _, _ = strings.Cut(inner, ")")
		v, _, _ = strings.Cut(strings.TrimSpace(inner), " ")
	}
	if inner, ok := strings.CutPrefix(v, `"`); ok {
		inner, _, _ = strings.Cut(inner, `"`)
		return inner
	}
	v, _, _ = strings.Cut(v, ";")
	return v
}

// number returns a key's value if it is a number from 0 to most.
func (d data) number(key string, most float64) (float64, bool) {
	n, err := strconv.ParseFloat(d[key], 64)
	return n, err == nil && n >= 0 && n <= most
}
