package conf

import (
	"encoding/hex"
	"os"
	"path/filepath"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/textfile"
)

// ReadSecret reads a file with one secret in hex, at least minBytes long.
func ReadSecret(path string, minBytes int) ([]byte, error) {
	b, err := textfile.ReadFile(path)
	if err != nil {
		return nil, fault.As("internal/conf.ReadSecret", fault.Invalid, err)
	}
	key, err := hex.DecodeString(strings.TrimSpace(string(b)))
	if err != nil {
		return nil, fault.New("internal/conf.ReadSecret", fault.Invalid, "%s: want only hex digits", path)
	}
	if len(key) < minBytes {
		return nil, fault.New("internal/conf.ReadSecret", fault.Invalid, "%s: secret is %d bytes, want at least %d", path, len(key), minBytes)
	}
	return key, nil
}

// WriteSecret replaces a file atomically: after a crash it has either the old content or the new.
// Only the owner may read the file.
func WriteSecret(path string, content []byte) error {
	return replace("internal/conf.WriteSecret", path, content, func(*os.File) error { return nil })
}

// replace is WriteSecret for a file whose owner and mode allow changes.
func replace(op, path string, content []byte, allow func(*os.File) error) (err error) {
	// CreateTemp uses mode 600. The temporary file is in the same folder, because Rename only
	// works within one disk.
	f, err := os.CreateTemp(filepath.Dir(path), "."+filepath.Base(path)+".*")
	if err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	defer func() {
		if err != nil {
			_ = os.Remove(f.Name()) // fails after a rename
		}
	}()
	_, err = f.Write(content)
	if err == nil {
		err = allow(f)
	}
	if err == nil {
		err = f.Sync()
	}
	if cerr := f.Close(); err == nil {
		err = cerr
	}
	if err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	dir, err := os.Open(filepath.Dir(path))
	if err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	defer dir.Close()
	return fault.As(op, fault.Unavailable, dir.Sync()) // makes the rename durable
}
