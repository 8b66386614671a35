package client

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// lastAskTimeout bounds the last request before a person gets an error message.
const lastAskTimeout = 3 * time.Second

// sendRest sends what an origin lacks of an upload, from offset on. It returns how many bytes
// the origin has. If that is not everything, the error says how to continue: a later run of
// the same command resumes the upload.
func (c *Client) sendRest(ctx context.Context, location string, f io.ReaderAt, offset, size int64, w Watch) (int64, error) {
	const op = "internal/client.sendRest"
	got, err := c.sendAll(ctx, location, f, offset, size, nil, w)
	if err == nil {
		return got, nil
	}
	switch k := fault.KindOf(err); {
	case ctx.Err() != nil:
		got, text := c.received(ctx, location, got, size)
		return got, fault.New(op, fault.Unavailable, "stopped; %s: run the same command again to send the rest", text)
	case k == fault.NotFound:
		return got, fault.New(op, k, "%w: run the same command again to start over", err)
	case k == fault.Unavailable || k == fault.Internal || k == fault.TooMany || k == fault.Conflict:
		got, text := c.received(ctx, location, got, size)
		return got, fault.New(op, k, "interrupted; %s: run the same command again to send the rest (%w)", text, err)
	}
	return got, err
}

// received asks how much of an upload an origin has, at least known bytes, and writes it as
// text. Part of an interrupted request may have arrived.
func (c *Client) received(ctx context.Context, location string, known, size int64) (int64, string) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), lastAskTimeout)
	defer cancel()
	n, until, err := c.offset(ctx, location)
	switch {
	case err != nil:
		return known, fmt.Sprintf("the origin has at least %d of %d bytes", known, size)
	case until.IsZero():
		return n, fmt.Sprintf("the origin has %d of %d bytes", n, size)
	}
	return n, fmt.Sprintf("the origin has %d of %d bytes and keeps them until %s", n, size, localMinute(until))
}

func localMinute(t time.Time) string { return t.Local().Format("2006-01-02 15:04") }

// deleteUpload deletes what an origin keeps of an upload.
func (c *Client) deleteUpload(ctx context.Context, location string) error {
	req, err := c.request(ctx, http.MethodDelete, location, nil)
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
