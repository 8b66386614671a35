package client

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	patchBytes  = 32 << 20 // of one PATCH
	tusVersion  = "1.0.0"
	uploadsPath = "/v1/uploads/"
)

// VideoHeader is the header that names an upload's video when the upload is created.
const VideoHeader = "StreamGate-Video"

// Upload sends a file through tus 1.0. It resumes after lost connections and restarts of the
// origin, but not in a later call; SendFile does. Progress, if not nil, is called from this
// goroutine with the bytes that the origin has acknowledged.
func (c *Client) Upload(ctx context.Context, file string, meta map[string]string, progress func(done, total int64)) (model.VideoID, error) {
	const op = "internal/client.Upload"
	f, info, err := openFile(file)
	if err != nil {
		return "", err
	}
	defer f.Close()
	location, video, err := c.create(ctx, info.Size(), meta, rand.Text())
	if err != nil {
		return "", fault.Wrap(op, err)
	}
	if _, err := c.sendAll(ctx, location, f, 0, info.Size(), progress, Watch{}); err != nil {
		return "", fault.Wrap(op, fmt.Errorf("%s: %w", file, err))
	}
	return video, nil
}

// openFile opens a regular file that is not empty.
func openFile(path string) (*os.File, os.FileInfo, error) {
	const op = "internal/client.openFile"
	f, err := os.Open(path)
	if err != nil {
		return nil, nil, fault.As(op, fault.Invalid, err)
	}
	info, err := f.Stat()
	switch {
	case err != nil:
	case info.IsDir():
		err = fmt.Errorf("%s is a folder: name a file", path)
	case !info.Mode().IsRegular():
		err = fmt.Errorf("%s is not a regular file: save its content to a file first", path)
	case info.Size() == 0:
		err = fmt.Errorf("%s is empty: copy it again from its source", path)
	}
	if err != nil {
		_ = f.Close()
		return nil, nil, fault.As(op, fault.Invalid, err)
	}
	return f, info, nil
}

// sendAll sends a file from offset on, in pieces, and returns how many bytes the server has
// acknowledged. Acked, if not nil, gets that number after each piece.
func (c *Client) sendAll(ctx context.Context, location string, f io.ReaderAt, offset, size int64, acked func(done, total int64), w Watch) (int64, error) {
	for offset < size {
		next, err := retry(ctx, w, func() (int64, error) {
			next, err := c.sendPiece(ctx, location, f, offset, size, w)
			return next, retryable(err, fault.Conflict)
		})
		if err != nil && fault.KindOf(err) == fault.NotFound {
			return offset, err // the origin has deleted the bytes, so their number is of no use
		}
		if err != nil {
			return offset, fmt.Errorf("at byte %d of %d: %w", offset, size, err)
		}
		offset = next
		if acked != nil {
			acked(offset, size)
		}
	}
	return offset, nil
}

// create creates an upload. Repeating it with the same key after a lost answer does not
// create a second one.
func (c *Client) create(ctx context.Context, size int64, meta map[string]string, key string) (string, model.VideoID, error) {
	req, err := c.request(ctx, http.MethodPost, "/v1/uploads", nil)
	if err != nil {
		return "", "", err
	}
	var pairs []string
	for _, k := range slices.Sorted(maps.Keys(meta)) {
		pairs = append(pairs, k+" "+base64.StdEncoding.EncodeToString([]byte(meta[k])))
	}
	req.Header.Set("Idempotency-Key", key)
	req.Header.Set("Tus-Resumable", tusVersion)
	req.Header.Set("Upload-Length", strconv.FormatInt(size, 10))
	req.Header.Set("Upload-Metadata", strings.Join(pairs, ","))
	resp, err := c.do(req)
	if err != nil {
		return "", "", err
	}
	resp.Body.Close()
	location, err := resp.Request.URL.Parse(resp.Header.Get("Location"))
	if err != nil || location.Path == "" || location.Host != hostOf(c.base) {
		return "", "", fault.New("internal/client.create", fault.Unavailable, "upload location %q is not on %s", resp.Header.Get("Location"), c.base)
	}
	if strings.HasPrefix(location.Path, uploadsPath) { // the origin does not know a proxy's path prefix
		return c.base + location.RequestURI(), model.VideoID(resp.Header.Get(VideoHeader)), nil
	}
	return location.String(), model.VideoID(resp.Header.Get(VideoHeader)), nil
}

// CancelUpload deletes an unfinished upload.
func (c *Client) CancelUpload(ctx context.Context, id string) error {
	req, err := c.request(ctx, http.MethodDelete, uploadsPath+url.PathEscape(id), nil)
	if err != nil {
		return err
	}
	req.Header.Set("Tus-Resumable", tusVersion)
	resp, err := c.do(req)
	if err != nil {
		return err
	}
	return resp.Body.Close()
}

// sendPiece asks for the server's offset, sends one piece from there and returns the new
// offset. An interrupted piece is no error if the server has more than known bytes, so that
// retries start counting again after any progress.
func (c *Client) sendPiece(ctx context.Context, location string, f io.ReaderAt, known, size int64, w Watch) (int64, error) {
	offset, _, err := c.offset(ctx, location)
	if err != nil {
		return 0, err
	}
	if offset < known || offset > size {
		return 0, backoff.Permanent(fault.New("internal/client.Upload", fault.Corrupt, "server has %d of %d bytes, but had acknowledged %d", offset, size, known))
	}
	n := min(size-offset, patchBytes)
	if n == 0 {
		return offset, nil
	}
	if err := c.patch(ctx, location, io.NewSectionReader(f, offset, n), offset, size, w); err != nil {
		if offset > known && ctx.Err() == nil && fault.KindOf(err) != fault.NotFound {
			return offset, nil
		}
		return 0, err
	}
	return offset + n, nil
}

// offset asks how much of an upload a server has, and until when it keeps it (zero if the
// server does not say).
func (c *Client) offset(ctx context.Context, location string) (n int64, until time.Time, err error) {
	req, err := c.request(ctx, http.MethodHead, location, nil)
	if err != nil {
		return 0, until, backoff.Permanent(err)
	}
	req.Header.Set("Tus-Resumable", tusVersion)
	resp, err := c.do(req)
	if err != nil {
		if fault.KindOf(err) == fault.NotFound { // the answer to HEAD has no body with a reason
			err = fault.New("internal/client.offset", fault.NotFound, "the upload was cancelled or replaced, or has expired")
		}
		return 0, until, err
	}
	resp.Body.Close()
	until, _ = http.ParseTime(resp.Header.Get("Upload-Expires")) // zero if missing
	if n, err = strconv.ParseInt(resp.Header.Get("Upload-Offset"), 10, 64); err != nil {
		return 0, until, backoff.Permanent(fault.New("internal/client.Upload", fault.Corrupt, "invalid Upload-Offset %q", resp.Header.Get("Upload-Offset")))
	}
	return n, until, nil
}

// patch sends one piece. It gives up if no byte moves for a while, as on a network that
// drops packets silently.
func (c *Client) patch(ctx context.Context, location string, piece *io.SectionReader, offset, size int64, w Watch) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	idle := time.AfterFunc(stall, func() { cancel(errStalled) })
	defer idle.Stop()
	body := &countingReader{r: piece, report: func(done int64) {
		idle.Reset(stall)
		w.moved(offset+done, size)
	}}
	req, err := c.request(ctx, http.MethodPatch, location, body)
	if err != nil {
		return backoff.Permanent(err)
	}
	req.ContentLength = piece.Size()
	req.Header.Set("Tus-Resumable", tusVersion)
	req.Header.Set("Content-Type", "application/offset+octet-stream")
	req.Header.Set("Upload-Offset", strconv.FormatInt(offset, 10))
	resp, err := c.do(req)
	if err != nil {
		if errors.Is(context.Cause(ctx), errStalled) {
			err = fault.As("internal/client.patch", fault.Unavailable, errStalled)
		}
		return err
	}
	resp.Body.Close()
	return nil
}

func hostOf(base string) string {
	u, err := url.Parse(base)
	if err != nil {
		return ""
	}
	return u.Host
}
