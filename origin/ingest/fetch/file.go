package fetch

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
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
	// overlapBytes are requested again to resume, and compared. Many servers have no validator, or ignore If-Range.
	overlapBytes = 4 << 10
)

// errChanged is the cause if a download cannot be continued. Only a new one can succeed.
var errChanged = errors.New("cannot resume the download, or the file has changed")

// file reads the file at an address. If an answer breaks off, it requests the rest.
type file struct {
	client
	ctx       context.Context
	patience  *patience // nil for a file that is only checked
	cookies   *cookieJar
	address   *url.URL
	name      string
	size      int64
	validator string // for If-Range; empty if the server has none

	body     *bufio.Reader
	close    func() // ends the current answer
	began    int64  // how much had been received before that answer
	received int64
	tail     []byte // the last overlapBytes of them
	resumes  int
}

func (c client) newFile(ctx context.Context, u *url.URL, p *patience) *file {
	return &file{client: c, ctx: ctx, patience: p, cookies: newCookieJar(), address: u, close: func() {}}
}

// open requests the file, and checks that it can be a video. The caller closes it.
func (f *file) open() error {
	resp, size, err := f.request(0) //nolint:bodyclose // f.close does
	if err != nil {
		return err
	}
	f.size = size
	f.name = fileName(resp.Header.Get("Content-Disposition"), f.address, resp.Request.URL)
	f.validator = resp.Header.Get("ETag")
	if f.validator == "" || strings.HasPrefix(f.validator, "W/") {
		f.validator = resp.Header.Get("Last-Modified") // If-Range takes no weak tag (RFC 9110, 13.1.5)
	}

	head, err := f.body.Peek(headBytes)
	if err != nil && !errors.Is(err, io.EOF) {
		err = failure(f.address.Host, err)
	} else {
		err = checkContent(resp.Header, head, size, shareAdvice(f.address))
	}
	if err != nil {
		f.close()
	}
	return err
}

// request asks for the bytes from an offset on. It returns the size of the whole file, -1 if the server does not say.
func (f *file) request(from int64) (resp *http.Response, size int64, err error) {
	// Some servers name the size only in the answer to a range.
	header := http.Header{"Range": {fmt.Sprintf("bytes=%d-", from)}}
	if f.received > 0 && f.validator != "" {
		header.Set("If-Range", f.validator)
	}

	ctx, cancel := context.WithCancel(f.ctx)
	idle := time.AfterFunc(f.idle, cancel)
	resp, err = f.get(ctx, f.address, header, f.cookies)
	idle.Stop()
	if err != nil {
		cancel()
		return nil, 0, err
	}
	body := resp.Body
	f.close = func() {
		cancel()
		_ = body.Close() // all that is wanted has been read
	}
	f.body = bufio.NewReader(idleReader{body, idle, f.idle})

	first, size := int64(0), resp.ContentLength
	if resp.StatusCode == http.StatusPartialContent {
		size = -1
		_, _ = fmt.Sscanf(resp.Header.Get("Content-Range"), "bytes %d-%d/%d", &first, new(int64), &size) // the size may be *
	}
	if first != from {
		f.close()
		return nil, 0, changed(f.address)
	}
	return resp, size, nil
}

// changed has a kind that patience does not retry. Supply turns it into Unavailable.
func changed(u *url.URL) error { return fault.New(op, fault.Conflict, "%s %w", u.Host, errChanged) }

// Read implements io.Reader. It returns what has arrived before it waits for more.
func (f *file) Read(p []byte) (int, error) {
	for f.received < f.size && len(p) > 0 {
		n, err := f.body.Read(p[:min(int64(len(p)), f.size-f.received)])
		if n > 0 { // a broken answer fails the next read too
			f.keep(p[:n])
			return n, nil
		}
		if err != nil {
			if err := f.resume(); err != nil {
				return 0, err
			}
		}
	}

	if f.received == f.size {
		return 0, io.EOF
	}
	return 0, nil
}

// keep notes bytes that have arrived.
func (f *file) keep(b []byte) {
	f.received += int64(len(b))
	f.tail = append(f.tail, b[max(0, len(b)-overlapBytes):]...)
	f.tail = f.tail[max(0, len(f.tail)-overlapBytes):]
	f.patience.progressed()
}

// resume replaces an answer that has ended early.
func (f *file) resume() error {
	f.close()
	f.resumes++
	stopped := fault.New(op, fault.Unavailable, "%s stopped sending after %d of %d bytes", f.address.Host, f.received, f.size)
	if f.resumes > maxResumes || f.ctx.Err() != nil {
		return stopped
	}

	if f.received == f.began { // the answer had nothing new
		if err := f.patience.wait(f.ctx, stopped); err != nil {
			return err
		}
	}
	f.began = f.received
	return f.patience.retry(f.ctx, f.requestRest)
}

// requestRest asks for the bytes that are missing, and checks that they continue the same file.
func (f *file) requestRest() error {
	_, size, err := f.request(f.received - int64(len(f.tail))) //nolint:bodyclose // f.close does
	if err != nil {
		return err
	}
	if size != f.size {
		return changed(f.address)
	}

	overlap := make([]byte, len(f.tail))
	if _, err := io.ReadFull(f.body, overlap); err != nil {
		f.close()
		return failure(f.address.Host, err)
	}
	if !bytes.Equal(overlap, f.tail) {
		return changed(f.address)
	}
	return nil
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

// checkContent refuses an answer that is not a video's file. It goes by the first bytes, because servers often have the
// wrong Content-Type. advice is what to do about a web page; empty for the usual.
func checkContent(h http.Header, head []byte, size int64, advice string) error {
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
		return refuse("the address leads to a web page, not to a video file: " + cmp.Or(advice, "use the link that downloads the file"))
	case isText:
		return refuse("the address leads to a text, not to a video file")
	case strings.Contains("gzip br deflate zstd", cmp.Or(encoding, "identity")):
		return refuse("the server sends the file compressed: download it, and upload it from your computer")
	case size < 0 && advice != "": // a folder comes as a ZIP file of unknown size
		return refuse("the server does not say how large the file is: " + advice)
	case size < 0:
		return refuse("the server does not say how large the file is: download it, and upload it from your computer")
	}
	return nil
}
