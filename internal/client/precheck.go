package client

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"mime/multipart"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// maxRounds bounds how often an origin may ask for more parts of a file.
	maxRounds = 16
	// checkTimeout bounds all rounds together: about 10 MB over a slow line.
	checkTimeout = 5 * time.Minute
	// quietTime is how long a check may take before its progress is shown.
	quietTime = 2 * time.Second
	// busyTime is how long to retry while the origin is busy with other checks.
	busyTime = 20 * time.Second
)

// checkAnswer is the answer of POST /v1/uploads:check.
type checkAnswer struct {
	State string `json:"state"`
	Want  []part `json:"want"`
	Found struct {
		Notes    []string `json:"notes"`
		Duration float64  `json:"duration_seconds"`
	} `json:"found"`
}

// part is a byte range of a file.
type part struct {
	Offset int64 `json:"offset"`
	Length int64 `json:"length"`
}

// Check asks an origin whether it would accept a file, and sends the parts that it wants to
// see, a few MB. It returns notes on what the video would lack, or the error that the upload
// would get. If the origin cannot tell, it returns neither.
func (c *Client) Check(ctx context.Context, f io.ReaderAt, size int64, w Watch) (notes []string, err error) {
	answer, err := c.check(ctx, f, size, w)
	return answer.Found.Notes, err
}

// Length is Check for a file's duration, which is 0 if the origin cannot tell.
func (c *Client) Length(ctx context.Context, file string) (time.Duration, error) {
	f, info, err := openFile(file)
	if err != nil {
		return 0, err
	}
	defer f.Close()
	answer, err := c.check(ctx, f, info.Size(), Watch{})
	return time.Duration(answer.Found.Duration * float64(time.Second)), err
}

func (c *Client) check(ctx context.Context, f io.ReaderAt, size int64, w Watch) (checkAnswer, error) {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	began := time.Now()
	var want []part
	for range maxRounds {
		answer, err := retry(ctx, Watch{GiveUp: busyTime}, func() (checkAnswer, error) {
			a, err := c.sendParts(ctx, f, size, want, func(done, total int64) {
				if time.Since(began) > quietTime {
					w.checked(done, total)
				}
			})
			if err != nil && fault.KindOf(err) != fault.TooMany {
				err = backoff.Permanent(err)
			}
			return a, err
		})
		if err != nil {
			return checkAnswer{}, rejection(err)
		}
		if answer.State != "more" {
			return answer, nil
		}
		want = answer.Want
	}
	return checkAnswer{}, nil
}

// rejection returns err if it is about the file or about the credentials. Other errors say
// nothing about the file: the origin may be busy, or of a release that has no check.
func rejection(err error) error {
	if slices.Contains([]string{"file", "Upload-Length"}, fault.FieldOf(err)) || fault.KindOf(err) == fault.Unauthorized {
		return err
	}
	return nil
}

func (c *Client) sendParts(ctx context.Context, f io.ReaderAt, size int64, want []part, report func(done, total int64)) (a checkAnswer, err error) {
	var total int64
	for _, p := range want {
		total += p.Length
	}
	body, kind := form(f, size, want)
	req, err := c.request(ctx, http.MethodPost, uploadsPath[:len(uploadsPath)-1]+":check", &countingReader{r: body, report: func(done int64) { report(min(done, total), total) }})
	if err != nil {
		return a, err
	}
	req.Header.Set("Content-Type", kind)
	resp, err := c.do(req)
	if err != nil {
		return a, err
	}
	defer resp.Body.Close()
	err = json.NewDecoder(io.LimitReader(resp.Body, maxBodyBytes)).Decode(&a)
	return a, fault.As("internal/client.Check", fault.Unavailable, err)
}

// form makes a multipart/form-data body with the size of a file and parts of it. The name of
// each part is its offset.
func form(f io.ReaderAt, size int64, want []part) (body io.Reader, kind string) {
	var frame bytes.Buffer // never fails
	w := multipart.NewWriter(&frame)
	_ = w.WriteField("size", strconv.FormatInt(size, 10))
	var all []io.Reader
	for _, p := range want {
		_, _ = w.CreateFormField(strconv.FormatInt(p.Offset, 10))
		all = append(all, bytes.NewReader(bytes.Clone(frame.Bytes())), io.NewSectionReader(f, p.Offset, p.Length))
		frame.Reset()
	}
	_ = w.Close()
	return io.MultiReader(append(all, &frame)...), w.FormDataContentType()
}
