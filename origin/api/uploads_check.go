package api

import (
	"context"
	"io"
	"mime/multipart"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/ingest/precheck"
	"github.com/streamgate/streamgate/origin/rest"
)

// Checks predicts from parts of a file whether the origin would accept it; *precheck.Checker
// implements it.
type Checks interface {
	Check(ctx context.Context, size int64, next precheck.Parts) (precheck.Answer, error)
}

const (
	// checkTime is the time limit for a check: uploading some 10 MB over a slow line, then probing.
	checkTime = 3 * time.Minute
	// maxCheckBytes limits the body of a check. It exceeds the total size of the parts, which the
	// checker limits itself.
	maxCheckBytes = 128 << 20
	// maxNumber is the longest form field that holds a number.
	maxNumber = 20
)

// checkUpload answers POST /v1/uploads:check. The body is a form with the size of a file and some parts of it. The name
// of each part is its offset in the file.
func (s *Server) checkUpload(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.checkUpload"
	until := time.Now().Add(checkTime)
	rc := http.NewResponseController(w)
	_, _ = rc.SetReadDeadline(until), rc.SetWriteDeadline(until) // fails only with httptest's recorder
	ctx, cancel := context.WithDeadline(r.Context(), until)
	defer cancel()
	defer context.AfterFunc(s.stop, cancel)()
	r.Body = http.MaxBytesReader(w, r.Body, maxCheckBytes)
	form, err := r.MultipartReader()
	if err != nil {
		return rest.WrongMediaType("multipart/form-data")
	}
	first, err := form.NextPart()
	if err != nil || first.FormName() != "size" {
		return fault.At(op, fault.Invalid, "size", "the first field must be the size of the file in bytes")
	}
	size, err := number(first)
	if err != nil {
		return err
	}
	answer, err := s.Checks.Check(ctx, size, parts(form))
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, answer)
}

// number reads a form field that holds a number of bytes.
func number(field *multipart.Part) (int64, error) {
	raw, err := io.ReadAll(io.LimitReader(field, maxNumber))
	if err != nil {
		return 0, fault.As("origin/api.number", fault.Invalid, err)
	}
	return parseBytes(field.FormName(), string(raw))
}

func parseBytes(field, text string) (int64, error) {
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return 0, fault.At("origin/api.parseBytes", fault.Invalid, field, "%.20q: want a number of bytes", text)
	}
	return n, nil
}

// parts returns the remaining fields of a form, one per call.
func parts(form *multipart.Reader) precheck.Parts {
	return func() (int64, io.Reader, error) {
		part, err := form.NextPart()
		if err == io.EOF { //nolint:errorlint // a form that was cut short wraps io.EOF
			return 0, nil, err
		}
		if err != nil {
			return 0, nil, fault.As("origin/api.parts", fault.Invalid, err)
		}
		offset, err := parseBytes("offset", part.FormName())
		return offset, part, err
	}
}
