package api

import (
	"io"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// stallTime is how long an export, import or download may go without moving a byte.
const stallTime = time.Minute

// stallWriter lets a response take any time, as long as bytes move. It ignores errors of
// SetWriteDeadline, which fails only with httptest's recorder.
type stallWriter struct {
	http.ResponseWriter
	rc *http.ResponseController
}

// Write extends the deadline and writes.
func (m *stallWriter) Write(b []byte) (int, error) {
	_ = m.rc.SetWriteDeadline(time.Now().Add(stallTime))
	return m.ResponseWriter.Write(b)
}

// stallReader lets a request body take any time, as long as bytes move.
type stallReader struct {
	r  io.Reader
	rc *http.ResponseController
}

// Read extends the deadline and reads. A body that is cut short is Unavailable, a body over the limit TooLarge.
func (m *stallReader) Read(b []byte) (int, error) {
	_ = m.rc.SetReadDeadline(time.Now().Add(stallTime))
	n, err := m.r.Read(b)
	if err != nil {
		// The import goes on after the last byte: if the deadline passed now, it would end the
		// request.
		_ = m.rc.SetReadDeadline(time.Time{})
	}
	if err != nil && err != io.EOF { //nolint:errorlint // io.Reader promises io.EOF itself
		kind := fault.Unavailable
		if _, large := err.(*http.MaxBytesError); large { //nolint:errorlint // MaxBytesReader does not wrap it
			kind = fault.TooLarge
		}
		err = fault.As("origin/api.importVideo", kind, err)
	}
	return n, err
}
