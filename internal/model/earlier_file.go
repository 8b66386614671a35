package model

import (
	"encoding/json"
	"strconv"
	"strings"
	"time"
)

// EarlierFile has the terms on which the sessions of a replaced file may finish it.
type EarlierFile struct {
	Number int `json:"number"`
	// Gate admits those whom both the file's last gate and the video's current gate admit.
	Gate       json.RawMessage `json:"gate"`
	ReplacedAt time.Time       `json:"replaced_at,omitzero"`
}

// Number returns the number of the file among those that its video has had, starting at 1.
func (m *Manifest) Number() int {
	if m == nil {
		return 1
	}
	return max(1, m.Cut)
}

// File returns the manifest and the gate of the file with this number, or of the current file for 0. It returns false
// if the video does not have that file.
func (v *PublicVideo) File(number int) (*Manifest, json.RawMessage, bool) {
	if number == 0 || number == v.Manifest.Number() {
		return v.Manifest, v.Gate, true
	}
	for _, m := range v.Previous {
		if m.Number() != number {
			continue
		}
		for _, e := range v.Earlier {
			if e.Number == number {
				return m, e.Gate, true
			}
		}
		return m, v.Gate, true
	}
	return nil, nil, false
}

// FileAt returns the number of the file that was current at a time, by the origin's clock.
func (v *PublicVideo) FileAt(t time.Time) int {
	for _, e := range v.Earlier {
		if t.Before(e.ReplacedAt) {
			return e.Number
		}
	}
	return v.Manifest.Number()
}

// A session's id names its file: the random part ends with fileMark, which base32 does not use, and the file's number in
// base 36. Tickets and key requests carry the id (decision 57).
const (
	fileMark   = '9'
	fileDigits = 3
	fileEnd    = sessionLength - loginLength
	fileAt     = fileEnd - fileDigits - 1
)

// ForFile returns a new session's id, bound to the file with this number. The id is unchanged if the number does not fit.
func (id SessionID) ForFile(number int) SessionID {
	digits := strconv.FormatInt(int64(number), 36)
	if len(id) != sessionLength || number < 1 || len(digits) > fileDigits {
		return id
	}
	return id[:fileAt] + SessionID(string(fileMark)+strings.Repeat("0", fileDigits-len(digits))+digits) + id[fileEnd:]
}

// File returns the number of the file that the session began with, 0 if the id does not name it.
func (id SessionID) File() int {
	if len(id) != sessionLength || id[fileAt] != fileMark {
		return 0
	}
	n, _ := strconv.ParseUint(string(id[fileAt+1:fileEnd]), 36, 32) // 0 if it is malformed
	return int(n)
}
