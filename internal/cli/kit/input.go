package kit

import (
	"io"
	"os"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// maxInputBytes is how much of a picture or a file of captions is read; the origin has its own, lower limits.
const maxInputBytes = 64 << 20

// ReadInput reads a file that is not empty, or standard input for -.
func ReadInput(file string) ([]byte, error) {
	b, err := ReadAtMost(file, maxInputBytes)
	if err == nil && len(b) == 0 {
		return nil, Usagef("%s is empty", file)
	}
	return b, err
}

// ReadAtMost reads the beginning of a file, or of standard input for -.
func ReadAtMost(file string, limit int64) ([]byte, error) {
	in := io.Reader(os.Stdin)
	if file != "-" {
		f, err := os.Open(file)
		if err != nil {
			return nil, Usage(err)
		}
		defer f.Close()
		in = f
	}
	b, err := io.ReadAll(io.LimitReader(in, limit))
	if err != nil {
		return nil, Usage(err)
	}
	return b, nil
}

// ParseAddress reads the address in a flag or an argument. If text is empty, it leaves *into
// unchanged.
func ParseAddress(name, text string, into *model.Address) error {
	if text == "" {
		return nil
	}
	a, err := evm.ParseAddress(text)
	if err != nil {
		return Usagef("%s: %s", name, fault.Detail(err))
	}
	*into = a
	return nil
}

// ParseTime reads a time as people write it, in their time zone, or as programs do. It returns nil for
// "never".
func ParseTime(flag, text string) (*time.Time, error) {
	if text == "never" {
		return nil, nil
	}
	for _, layout := range []string{time.RFC3339, "2006-01-02 15:04", "2006-01-02 15:04:05", "2006-01-02T15:04"} {
		if t, err := time.ParseInLocation(layout, text, time.Local); err == nil {
			return &t, nil
		}
	}
	return nil, Usagef("%s %q: want a time such as '2027-01-15 18:00', or never", flag, text)
}
