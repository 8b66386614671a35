package secret

import (
	"bytes"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// Names of the values that the cluster adds to a line. Lines written by hand need none of them.
const (
	madeAttr    = "made"
	retiredAttr = "retired"
	loginAttr   = "login"
)

// Parse reads a file of secrets. Each line has a secret in hex. The first one signs; the others are
// accepted until the time after them (RFC 3339), or without a limit. # starts a comment.
func Parse(file []byte) ([]Secret, error) {
	const op = "internal/security/secret.Parse"
	var out []Secret
	n := 0
	for line := range strings.Lines(string(file)) {
		n++
		text, _, _ := strings.Cut(line, "#")
		fields := strings.Fields(text)
		if len(fields) == 0 {
			continue
		}
		s, err := parseLine(fields)
		if err != nil {
			// The error must not contain the line: it is a secret.
			return nil, fault.New(op, fault.Invalid, "line %d: %s", n, fault.Detail(err))
		}
		if len(out) == 0 && !s.Until.IsZero() {
			return nil, fault.New(op, fault.Invalid, "line %d: the first secret is in use and cannot expire: put a new one above it", n)
		}
		if !slices.ContainsFunc(out, func(o Secret) bool { return o.ID == s.ID }) {
			out = append(out, s)
		}
	}
	if len(out) == 0 || len(out) > Max {
		return nil, fault.New(op, fault.Invalid, "%d secrets, want 1 to %d", len(out), Max)
	}
	return out, nil
}

func parseLine(fields []string) (Secret, error) {
	const op = "internal/security/secret.parseLine"
	value, err := hex.DecodeString(fields[0])
	if err != nil {
		return Secret{}, fault.New(op, fault.Invalid, "want a secret in hex, then the time until which it is accepted")
	}
	s, err := Of(value)
	if err != nil {
		return s, err
	}
	for i, f := range fields[1:] {
		name, text, named := strings.Cut(f, "=")
		switch {
		case !named && i == 0:
			s.Until, err = time.Parse(time.RFC3339, f)
		case !named:
			return s, fault.New(op, fault.Invalid, "want one time after the secret, such as 2026-12-21T10:00:00Z")
		case name == madeAttr:
			s.Made, err = time.Parse(time.RFC3339, text)
		case name == retiredAttr:
			s.Retired, err = time.Parse(time.RFC3339, text)
		case name == loginAttr:
			s.Login, err = time.ParseDuration(text)
		} // others are of a later release
		if err != nil {
			return s, fault.New(op, fault.Invalid, "want a time such as 2026-12-21T10:00:00Z after the secret") // f may be a secret too
		}
	}
	return s, nil
}

// Encode is the inverse of Parse.
func Encode(all []Secret) []byte {
	var b bytes.Buffer
	if len(all) == 1 && all[0].isBare() { // as made by hand
		return []byte(hex.EncodeToString(all[0].value) + "\n")
	}
	b.WriteString("# The cluster's secrets: the first one signs, the others are accepted until the time after them.\n")
	for _, s := range all {
		b.WriteString(hex.EncodeToString(s.value))
		if !s.Until.IsZero() {
			b.WriteString(" " + stamp(s.Until))
		}
		for _, a := range []struct {
			name string
			at   time.Time
		}{{madeAttr, s.Made}, {retiredAttr, s.Retired}} {
			if !a.at.IsZero() {
				b.WriteString(" " + a.name + "=" + stamp(a.at))
			}
		}
		if s.Login != 0 {
			b.WriteString(" " + loginAttr + "=" + s.Login.String())
		}
		b.WriteByte('\n')
	}
	return b.Bytes()
}

func (s Secret) isBare() bool { return s.Made.IsZero() && s.Retired.IsZero() && s.Login == 0 }

func stamp(t time.Time) string { return t.UTC().Format(time.RFC3339Nano) }
