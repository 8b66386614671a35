package upload

import (
	"errors"
	"fmt"
	"net/http"
	"syscall"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/obs"
)

// refusal is an error with an HTTP status that no fault.Kind has.
type refusal struct {
	status  int
	slug    string // of the problem type
	field   string
	detail  string
	routine bool // the operator need not act, although the status is that of a server error
}

// Error returns the problem's detail.
func (r *refusal) Error() string { return r.detail }

// Problem returns the answer to the client.
func (r *refusal) Problem() fault.Problem {
	title := http.StatusText(r.status)
	if r.status == statusChecksum {
		title = "Checksum Mismatch"
	}
	return fault.Problem{Type: fault.ProblemBase + r.slug, Title: title, Status: r.status, Detail: r.detail, Field: r.field}
}

// statusChecksum is defined by tus; net/http has no name for it.
const statusChecksum = 460

func refuse(status int, slug, field, detail string) error {
	return &refusal{status: status, slug: slug, field: field, detail: detail}
}

func errMethod(method string) error {
	return refuse(http.StatusMethodNotAllowed, "method-not-allowed", "", "method "+method+" is not allowed here")
}

func errMediaType() error {
	return refuse(http.StatusUnsupportedMediaType, "media-type", "Content-Type", "want "+mediaType)
}

func errOffset(have, got int64) error {
	return refuse(http.StatusConflict, "offset-mismatch", "Upload-Offset", fmt.Sprintf("the upload has %d bytes, not %d", have, got))
}

func errTooLong(size int64) error {
	return fault.At("origin/ingest/upload.receive", fault.TooLarge, "Content-Length", "the body is longer than the rest of the upload, which has %d bytes in all", size)
}

func errNoUpload() error {
	return fault.New("origin/ingest/upload.find", fault.NotFound, "no such upload: it may have been cancelled or replaced, or have expired")
}

func errComplete() error {
	return fault.New("origin/ingest/upload.delete", fault.Conflict, "the upload is complete and belongs to its video: delete the video")
}

func errGone(why string) error {
	return refuse(http.StatusGone, "upload-gone", "", why)
}

func errQuota(quota, used int64) error {
	return refuse(http.StatusForbidden, "quota-exceeded", "Upload-Length", fmt.Sprintf(
		"your uploads use %d of %d bytes: empty the trash, wait until their videos are packaged, or ask the operator to raise origin.quota_bytes", used, quota))
}

func errNoSpace(size int64) error {
	return refuse(http.StatusInsufficientStorage, "insufficient-storage", "Upload-Length", fmt.Sprintf(
		"this origin's disk has no space for %d bytes: empty the trash, or ask its operator", size))
}

func errVersion() error {
	return refuse(http.StatusPreconditionFailed, "tus-version", "Tus-Resumable", "want Tus-Resumable: "+tusVersion)
}

func errLocked() error {
	return refuse(http.StatusLocked, "upload-locked", "", "another request is writing to this upload: try again")
}

func errDisk() error {
	return refuse(http.StatusInsufficientStorage, "insufficient-storage", "", "this origin's disk is full; the bytes received are kept")
}

// refusedRead is how long net/http may go on reading the body of a refused request. Over HTTP/1.1
// it reads the body before it answers, and would wait forever on a dead connection.
const refusedRead = 500 * time.Millisecond

// fail sends err as problem+json, and logs server errors.
func (s *Server) fail(w http.ResponseWriter, r *http.Request, err error) {
	if r.ContentLength != 0 && r.Context().Err() == nil {
		_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(refusedRead)) // fails only with httptest's recorder
	}
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		err = errDisk()
	}
	p := fault.ProblemOf(err)
	var ref *refusal
	if errors.As(err, &ref) {
		p = ref.Problem()
	}
	p.Request = obs.RequestID(r.Context())
	if p.Status >= http.StatusInternalServerError && (ref == nil || !ref.routine) {
		s.cfg.Log.Error("upload request failed", zap.String("method", r.Method), zap.String("request", p.Request), zap.Error(err))
	}
	fault.WriteProblem(w, p)
}
