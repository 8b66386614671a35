package apimodel

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"strconv"

	"github.com/streamgate/streamgate/test/harness/viewer"
)

func tusHeader(pairs ...string) http.Header {
	h := http.Header{"Tus-Resumable": {"1.0.0"}}
	for i := 0; i < len(pairs); i += 2 {
		h.Set(pairs[i], pairs[i+1])
	}
	return h
}

func patchHeader(offset int) http.Header {
	return tusHeader("Content-Type", "application/offset+octet-stream", "Upload-Offset", strconv.Itoa(offset))
}

// tus sends a tus request and compares the status.
func (c *cluster) tus(by *grant, want *verdict, route string, header http.Header, body []byte) (viewer.Answer, error) {
	a, err := c.request(c.ctx, by, route, header, bytes.NewReader(body))
	if err != nil {
		return a, err
	}
	return a, want.check(route, a)
}

// offset returns the number of bytes in the first parts of an upload's file.
func (c *cluster) offset(u *upload, sent int) int { return len(c.films[u.film]) * sent / parts }

func (c *cluster) createUpload(u *upload, want *verdict) error {
	a, err := c.tus(u.by, want, "POST /v1/uploads", tusHeader("Upload-Length", strconv.Itoa(c.offset(u, parts)),
		"Upload-Metadata", "video "+base64.StdEncoding.EncodeToString([]byte(u.video.id))), nil)
	if err != nil || !want.ok() {
		return err
	}
	location, err := url.Parse(a.Header.Get("Location"))
	if err != nil {
		return err
	}
	u.id = path.Base(location.Path)
	return nil
}

func (c *cluster) send(by *grant, u *upload, from, until int, want *verdict) error {
	from, until = c.offset(u, from), c.offset(u, until)
	_, err := c.tus(by, want, "PATCH /v1/uploads/"+u.id, patchHeader(from), c.films[u.film][from:until])
	return err
}

// whileWriting calls end while a PATCH of the upload is stalled. The origin must then refuse the PATCH.
func (c *cluster) whileWriting(u *upload, end func() error) error {
	offset := c.offset(u, u.sent)
	stalled, closer := io.Pipe()
	ctx, cancel := context.WithCancel(c.ctx)
	var a viewer.Answer
	var err error
	answered := make(chan struct{})
	go func() {
		defer close(answered)
		body := struct {
			io.Reader
			io.Closer
		}{io.MultiReader(bytes.NewReader(c.films[u.film][offset:offset+1]), stalled), stalled}
		a, err = c.request(ctx, u.by, "PATCH /v1/uploads/"+u.id, patchHeader(offset), body)
	}()
	defer func() { cancel(); _ = closer.Close(); <-answered }()
	return errors.Join(
		c.eventually("the PATCH begins", func() error { return differ("bytes on disk", c.storedBytes(u), offset+1) }),
		end(),
		c.eventually("the stalled PATCH is refused", func() error {
			select {
			case <-answered:
				return errors.Join(err, (&verdict{success: http.StatusGone}).check("PATCH", a))
			default:
				return errors.New("it is still open")
			}
		}))
}

// entries returns the names in a folder of the origin's data.
func (c *cluster) entries(folder string) (names []string, err error) {
	all, err := os.ReadDir(filepath.Join(c.origin.Config.Node.DataDir, folder))
	for _, e := range all {
		names = append(names, e.Name())
	}
	return names, err
}

// storedBytes returns the size of an upload's file, or -1 unless there is exactly one.
func (c *cluster) storedBytes(u *upload) int {
	files, _ := filepath.Glob(filepath.Join(c.origin.Config.Node.DataDir, "uploads", u.id, "*")) // fails only for a bad pattern
	if len(files) == 1 {
		if info, err := os.Stat(files[0]); err == nil {
			return int(info.Size())
		}
	}
	return -1
}

// compareDisk waits until the origin has exactly the model's uploads. Only failed videos may have scratch files.
func (c *cluster) compareDisk() error {
	return c.eventually("the disk", func() error {
		stored, storedErr := c.entries("uploads")
		scratch, scratchErr := c.entries("work")
		errs := []error{storedErr, scratchErr}
		var want []string
		for _, u := range filter(c.world.uploads, (*upload).exists) {
			want = append(want, u.id, u.id+".json")
			errs = append(errs, differ("bytes of "+u.name, c.storedBytes(u), c.offset(u, u.sent)))
			if u.video.state == failed {
				scratch = filter(scratch, func(name string) bool { return name != u.video.id })
			}
		}
		return errors.Join(append(errs, differSets("uploads/", stored, want), differSets("work/", scratch, nil))...)
	})
}

// compareUploads asks for every upload that was ever created, as its sender and with the admin token, and compares
// the space that is reserved for them.
func (c *cluster) compareUploads() error {
	var errs []error
	reserved := 0
	for _, u := range c.world.uploads {
		if u.exists() {
			reserved += c.offset(u, parts) - c.offset(u, u.sent)
		}
		for _, by := range []*grant{u.by, c.world.admin} {
			want := judgeUpload(by, http.StatusOK).refuse(!u.exists() || !u.sentBy(by), http.StatusNotFound)
			a, err := c.tus(by, want, "HEAD /v1/uploads/"+u.id, tusHeader(), nil)
			if err == nil && want.ok() {
				err = differ("Upload-Offset", a.Header.Get("Upload-Offset"), strconv.Itoa(c.offset(u, u.sent)))
			}
			if err != nil {
				errs = append(errs, fmt.Errorf("as %v: %w", by, err))
			}
		}
	}
	return errors.Join(append(errs, c.eventually("the reserved space", func() error {
		metrics, err := c.origin.Metrics(c.ctx)
		return errors.Join(err, differ("bytes", int(metrics.Sum("streamgate_upload_pending_bytes")), reserved))
	}))...)
}
