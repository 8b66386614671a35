package conf

import (
	"cmp"
	"net/url"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/textfile"
)

const (
	defaultPiece = 5 * time.Minute
	// maxPiece makes 23 MB, and hosted servers take 25.
	minPiece, maxPiece = 10 * time.Second, 12 * time.Minute
)

// Transcription is the server that generates captions. It is off without a URL.
type Transcription struct {
	URL     string        `yaml:"url,omitempty" env:"URL"` // in full, as https://HOST/v1/audio/transcriptions
	Model   string        `yaml:"model,omitempty" env:"MODEL"`
	KeyFile string        `yaml:"key_file,omitempty" env:"KEY_FILE"`
	Piece   time.Duration `yaml:"piece_length,omitempty" env:"PIECE_LENGTH"`
}

// PieceLength returns how much sound one request has.
func (t Transcription) PieceLength() time.Duration { return cmp.Or(t.Piece, defaultPiece) }

// Host returns who hears the sound.
func (t Transcription) Host() string {
	u, err := url.Parse(t.URL)
	if err != nil {
		return ""
	}
	return u.Hostname()
}

// Key reads the server's key, which is empty if it needs none.
func (t Transcription) Key() (string, error) {
	if t.KeyFile == "" {
		return "", nil
	}
	raw, err := textfile.ReadFile(t.KeyFile)
	return strings.TrimSpace(string(raw)), err
}

func (v *validator) transcription(t Transcription) {
	const setting = "origin.transcription.url"
	if t.URL == "" {
		v.require(t == Transcription{}, setting, "missing, want the full address, such as http://127.0.0.1:8178/inference")
		return
	}

	u, err := url.Parse(t.URL)
	isValid := err == nil && (u.Scheme == "https" || u.Scheme == "http") && u.Host != "" && u.User == nil && len(u.Path) > 1
	v.require(isValid, setting, "want the full address without a password, such as https://HOST/v1/audio/transcriptions")
	v.require(t.PieceLength() >= minPiece && t.PieceLength() <= maxPiece, "origin.transcription.piece_length", "%v: want 10s to 12m", t.Piece)
}
