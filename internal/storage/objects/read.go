package objects

import (
	"io"

	"github.com/streamgate/streamgate/internal/fault"
)

// exactReader fails if its reader ends early.
type exactReader struct {
	r    io.Reader
	left int64
	name string
}

func (e *exactReader) Read(p []byte) (int, error) {
	if e.left == 0 {
		return 0, io.EOF
	}
	n, err := e.r.Read(p[:min(int64(len(p)), e.left)])
	e.left -= int64(n)
	if err == io.EOF && e.left > 0 { //nolint:errorlint // readers return EOF itself
		err = fault.New("internal/storage/objects.Get", fault.Corrupt, "%s ends %d bytes early", e.name, e.left)
	}
	return n, err
}
