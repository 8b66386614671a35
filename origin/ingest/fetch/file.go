package fetch

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// headBytes are enough to tell a web page or a playlist from a video.
	headBytes = 512
	// maxResumes limits the requests for one file. Some servers end each answer after a few megabytes.
	maxResumes = 10_000
)

// file reads the file at an address. If an answer breaks off after some progress, it requests the rest.
type file struct {
	client
	ctx       context.Context
	address   *url.URL
	name      string
	size      int64
	validator string // for If-Range; empty if the server has none

	body     *bufio.Reader
	close    func() // ends the current answer
	began    int64  // where that answer began
	received int64
	resumes  int
}

// open requests a file, and checks that it can be a video. The caller closes it.
func (c client) open(ctx context.Context, u *url.URL) (*file, error) {
	f := &file{client: c, ctx: ctx, address: u}
	resp, size, err := f.request() //nolint:bodyclose // f.close does
	if err != nil {
		return nil, err
	}
	f.size, f.name = size, fileName(resp.Header, u)
	f.validator = resp.Header.Get("ETag")
	if f.validator == "" || strings.HasPrefix(f.validator, "W/") {
		f.validator = resp.Header.Get("Last-Modified") // If-Range takes no weak tag (RFC 9110, 13.1.5)
	}
	head, err := f.body.Peek(headBytes)
	if err != nil && !errors.Is(err, io.EOF) {
		err = failure(u.Host, err)
	} else {
		err = checkContent(resp.Header, head, size)
	}
	if err != nil {
		f.close()
		return nil, err
	}
	return f, nil
}

// request asks for the bytes that are missing. It returns the size of the whole file, -1 if the server does not say.
func (f *file) request() (resp *http.Response, size int64, err error) {
	// Some servers name the size only in the answer to a range.
	header := http.Header{"Range": {fmt.Sprintf("bytes=%d-", f.received)}}
	if f.received > 0 {
		header.Set("If-Range", f.validator)
	}
	ctx, cancel := context.WithCancel(f.ctx)
	idle := time.AfterFunc(f.idle, cancel)
	resp, err = f.get(ctx, f.address, header)
	if idle.Stop(); err != nil {
		cancel()
		return nil, 0, err
	}
	body := resp.Body
	f.close = func() {
		cancel()
		_ = body.Close() // all that is wanted has been read
	}
	f.body, f.began = bufio.NewReader(idleReader{body, idle, f.idle}), f.received
	first, size := int64(0), resp.ContentLength
	if resp.StatusCode == http.StatusPartialContent {
		size = -1
		_, _ = fmt.Sscanf(resp.Header.Get("Content-Range"), "bytes %d-%d/%d", &first, new(int64), &size) // the size may be *
	}
	if first != f.received {
		f.close()
		return nil, 0, f.errChanged()
	}
	return resp, size, nil
}

func (f *file) errChanged() error {
	return fault.New(op, fault.Unavailable, "%s cannot resume the download, or the file has changed", f.address.Host)
}

// Read implements io.Reader.
func (f *file) Read(p []byte) (int, error) {
	if f.received == f.size {
		return 0, io.EOF
	}
	n, err := f.body.Read(p[:min(int64(len(p)), f.size-f.received)])
	f.received += int64(n)
	if err == nil || f.received == f.size {
		return n, nil
	}
	f.close()
	f.resumes++
	if f.validator == "" || f.received == f.began || f.resumes > maxResumes {
		return n, fault.New(op, fault.Unavailable, "%s stopped sending after %d of %d bytes", f.address.Host, f.received, f.size)
	}
	_, size, err := f.request() //nolint:bodyclose // f.close does
	if err == nil && size != f.size {
		err = f.errChanged()
	}
	return n, err
}

// idleReader runs a timer while it waits for a read.
type idleReader struct {
	io.Reader
	timer *time.Timer
	limit time.Duration
}

// Read implements io.Reader.
func (r idleReader) Read(p []byte) (int, error) {
	r.timer.Reset(r.limit)
	defer r.timer.Stop()
	return r.Reader.Read(p)
}

// fileName returns the name that the server suggests, or else the path of the address.
func fileName(h http.Header, u *url.URL) string {
	_, params, _ := mime.ParseMediaType(h.Get("Content-Disposition")) // none if it is malformed
	return cmp.Or(params["filename"], u.Path)
}

// checkContent refuses an answer that is not a video's file. It goes by the first bytes, because servers often have the
// wrong Content-Type.
func checkContent(h http.Header, head []byte, size int64) error {
	refuse := func(why string) error { return fault.New(op, fault.Invalid, "%s", why) }
	text := bytes.ToLower(bytes.TrimLeft(head, "\ufeff \t\r\n"))
	begins := func(prefix string) bool { return bytes.HasPrefix(text, []byte(prefix)) }
	isMarkup, encoding := begins("<"), h.Get("Content-Encoding")
	isText := strings.HasPrefix(http.DetectContentType(head), "text/")
	switch {
	case len(head) == 0:
		return refuse("the file at the address is empty")
	case begins("#extm3u") || begins("[playlist]") || begins("ffconcat") || (isMarkup && bytes.Contains(text, []byte("<mpd"))):
		return refuse("the address leads to a playlist, not to a video file: use the link that downloads the file")
	case isText && (isMarkup || strings.HasPrefix(h.Get("Content-Type"), "text/html")):
		return refuse("the address leads to a web page, not to a video file: use the link that downloads the file")
	case isText:
		return refuse("the address leads to a text, not to a video file")
	case strings.Contains("gzip br deflate zstd", cmp.Or(encoding, "identity")):
		return refuse("the server sends the file compressed: download it, and upload it from your computer")
	case size < 0:
		return refuse("the server does not say how large the file is: download it, and upload it from your computer")
	}
	return nil
}
