// Package beeps has a film whose beeps stand for words, and a transcription server that understands them. The pitch of a
// beep says which one it is, so a test knows exactly when each word is said.
package beeps

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/test/harness"
)

const (
	// Every is the time from one beep to the next, and Kinds the number after which their pitches repeat.
	Every = 2 * time.Second
	Kinds = 60

	lowestHz, stepHz = 400, 40
	rate             = 16_000
	headerBytes      = 44
)

// At returns when a beep begins.
func At(n int) time.Duration { return time.Duration(n)*Every + time.Second }

// Word returns the text of a beep.
func Word(n int) string { return fmt.Sprintf("Beep <%d>.", n%Kinds) }

// MakeFilm writes a tiny film, each of whose beeps lasts 0.6 s.
func MakeFilm(ctx context.Context, file string, length time.Duration) error {
	sound := fmt.Sprintf("aevalsrc='between(mod(t,2),1,1.6)*0.3*sin(2*PI*(%d+%d*mod(floor(t/2),%d))*t)':s=%d", lowestHz, stepHz, Kinds, rate)
	return harness.FFmpeg(ctx, "-f", "lavfi", "-i", "color=gray:s=128x72:r=5", "-f", "lavfi", "-i", sound,
		"-t", strconv.Itoa(int(length.Seconds())), "-c:v", "libx264", "-preset", "ultrafast", "-c:a", "flac", file)
}

// Beep is one that the server has heard. Its times are seconds within the piece.
type Beep struct {
	Kind  int     `json:"-"`
	Start float64 `json:"start"`
	End   float64 `json:"end"`
	Text  string  `json:"text"`
}

// Hear returns the beeps in a request's WAV file.
func Hear(r *http.Request) (beeps []Beep, err error) {
	file, _, err := r.FormFile("file")
	if err != nil {
		return nil, err
	}
	wav, err := io.ReadAll(file)
	if err != nil || len(wav) < headerBytes || string(wav[:4]) != "RIFF" || binary.LittleEndian.Uint32(wav[24:]) != rate {
		return nil, fmt.Errorf("not a WAV file of 16 kHz: %w", err)
	}

	const loud, gap = 2000, rate / 10
	first, last, cycles, wasHigh := -1, 0, 0, false
	samples := (len(wav) - headerBytes) / 2
	for i := range samples + gap + 1 {
		var sample int16
		if i < samples {
			sample = int16(binary.LittleEndian.Uint16(wav[headerBytes+2*i:]))
		}

		switch {
		case sample > loud && !wasHigh:
			if first < 0 {
				first, cycles = i, -1
			}
			last, wasHigh = i, true
			cycles++
		case sample < -loud:
			wasHigh = false
		case first >= 0 && i-last > gap:
			hz := float64(cycles) * rate / float64(max(last-first, 1))
			kind := int(math.Round((hz - lowestHz) / stepHz))
			beeps = append(beeps, Beep{kind, float64(first) / rate, float64(last) / rate, Word(kind)})
			first, wasHigh = -1, false
		}
	}
	return beeps, nil
}

// Answer sends beeps as verbose_json.
func Answer(w http.ResponseWriter, beeps []Beep) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(map[string]any{"text": "", "segments": beeps}) // fails only if the origin has left
}
