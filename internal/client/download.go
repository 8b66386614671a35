package client

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/streamgate/streamgate/internal/fault"
)

// An unfinished download leaves two files next to the target: the bytes so far, and their
// entity tag.
const (
	partSuffix = ".part"
	tagSuffix  = ".part.etag"
	maxTag     = 256
)

// Download saves path as a new file. It resumes after an interruption, in this call and in
// later ones, as long as the server still has the same bytes (RFC 9110, 13.1.5). The file
// gets its name when all bytes are on disk.
func (c *Client) Download(ctx context.Context, path, file string, w Watch) (err error) {
	const op = "internal/client.Download"
	if _, err := os.Lstat(file); err == nil {
		return fault.New(op, fault.Conflict, "%s exists: remove it or choose another name", file)
	}
	f, err := os.OpenFile(file+partSuffix, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	d := &download{Client: c, path: path, file: file, f: f, w: w, total: unknown}
	err = d.run(ctx)
	switch cerr := f.Close(); {
	case err == nil && cerr == nil:
		err = errors.Join(os.Rename(file+partSuffix, file), removeFile(file+tagSuffix))
		return fault.As(op, fault.Internal, err)
	case err == nil:
		err = fault.As(op, fault.Internal, cerr)
	}
	if d.tag == "" || d.have == 0 {
		return errors.Join(err, removeFile(file+partSuffix), removeFile(file+tagSuffix)) // cannot be resumed
	}
	if k := fault.KindOf(err); k != fault.Unavailable && k != fault.Internal && k != fault.TooMany {
		return err
	}
	got := fmt.Sprintf("%d bytes", d.have)
	if d.total > 0 {
		got = fmt.Sprintf("%d of %d bytes", d.have, d.total)
	}
	return fault.New(op, fault.KindOf(err), "interrupted after %s, which are kept in %s: run the same command again to get the rest (%w)", got, file+partSuffix, err)
}

type download struct {
	*Client
	path, file  string
	f           *os.File
	w           Watch
	tag         string // entity tag of the bytes so far, empty if they cannot be resumed
	have, total int64
}

// Values of total while the size is unknown.
const (
	unsized = -1 // the server did not say
	unknown = -2 // not asked yet
)

func (d *download) run(ctx context.Context) error {
	if err := d.resume(); err != nil {
		return err
	}
	for d.total == unknown || d.have < d.total {
		before := d.have
		_, err := retry(ctx, d.w, func() (struct{}, error) {
			err := d.get(ctx)
			if err != nil && d.have > before && ctx.Err() == nil {
				err = nil // start a new round of retries after any progress
			}
			return struct{}{}, retryable(err)
		})
		if err != nil {
			return err
		}
		if d.total == unsized {
			break // the answer ended normally
		}
	}
	return fault.As("internal/client.Download", fault.Internal, d.f.Sync())
}

// resume reads what an earlier call left.
func (d *download) resume() error {
	info, err := d.f.Stat()
	if err != nil {
		return fault.As("internal/client.Download", fault.Internal, err)
	}
	tag, err := os.ReadFile(d.file + tagSuffix)
	if err == nil && len(tag) <= maxTag && info.Size() > 1 {
		// Ask for the last byte again: a range after the end of the file is invalid.
		d.tag, d.have = string(tag), info.Size()-1
	}
	return nil
}

// get requests the missing bytes and writes them to the file.
func (d *download) get(ctx context.Context) error {
	const op = "internal/client.Download"
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	req, err := d.request(ctx, http.MethodGet, d.path, nil)
	if err != nil {
		return err
	}
	if d.have > 0 && d.tag != "" {
		req.Header.Set("Range", fmt.Sprintf("bytes=%d-", d.have))
		req.Header.Set("If-Range", d.tag)
	}
	resp, err := d.do(req)
	if err != nil {
		if d.have > 0 && strings.Contains(err.Error(), http.StatusText(http.StatusRequestedRangeNotSatisfiable)) {
			// We have more than the server: its file has changed.
			d.tag, d.have = "", 0
			return fault.As(op, fault.Unavailable, err)
		}
		return err
	}
	defer resp.Body.Close()
	if err := d.begin(resp); err != nil {
		return backoff.Permanent(err)
	}
	idle := time.AfterFunc(stall, func() { cancel(errStalled) })
	defer idle.Stop()
	out := io.NewOffsetWriter(d.f, d.have)
	from := d.have
	n, err := io.Copy(out, &countingReader{r: resp.Body, report: func(done int64) {
		idle.Reset(stall)
		d.w.moved(from+done, max(d.total, 0))
	}})
	d.have += n
	if err == nil && d.total > 0 && d.have < d.total {
		err = io.ErrUnexpectedEOF
	}
	var disk *os.PathError
	switch {
	case err == nil:
		return nil
	case errors.As(err, &disk):
		return backoff.Permanent(fault.As(op, fault.Internal, err))
	case errors.Is(context.Cause(ctx), errStalled):
		err = errStalled
	}
	return fault.As(op, fault.Unavailable, err)
}

// begin checks whether an answer continues the file or starts it over.
func (d *download) begin(resp *http.Response) error {
	const op = "internal/client.Download"
	tag := resp.Header.Get("ETag")
	if resp.StatusCode == http.StatusPartialContent {
		var from, to, total int64
		_, err := fmt.Sscanf(resp.Header.Get("Content-Range"), "bytes %d-%d/%d", &from, &to, &total)
		if err != nil || from != d.have || to != total-1 || tag != d.tag {
			return fault.New(op, fault.Corrupt, "asked for bytes from %d of %s, got %q of %s", d.have, d.tag, resp.Header.Get("Content-Range"), tag)
		}
		if d.total == unknown {
			d.w.note(fmt.Sprintf("resuming at byte %d of %d", from, total))
		}
		d.total = total
		return nil
	}
	if d.have > 0 {
		d.w.note("the file on the server has changed: starting over")
	}
	if strings.HasPrefix(tag, "W/") || len(tag) > maxTag {
		tag = "" // a weak tag does not promise the same bytes
	}
	d.tag, d.have, d.total = tag, 0, resp.ContentLength
	err := d.f.Truncate(0)
	if tag != "" {
		err = errors.Join(err, os.WriteFile(d.file+tagSuffix, []byte(tag), 0o600))
	} else {
		err = errors.Join(err, removeFile(d.file+tagSuffix))
	}
	return fault.As(op, fault.Internal, err)
}

// removeFile removes a file if it exists.
func removeFile(name string) error {
	if err := os.Remove(name); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}
