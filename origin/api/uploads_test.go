package api_test

import (
	"bufio"
	"context"
	"crypto/tls"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestShutdownKeepsReceivedUploadBytes(t *testing.T) {
	for name, h2 := range map[string]bool{"h2": true, "h1": false} {
		t.Run(name, func(t *testing.T) {
			w := open(t, cluster{})
			up := w.want(201, nil, "POST", "/v1/uploads", "", "Tus-Resumable", "1.0.0", "Upload-Length", "10")
			at := up.Header.Get("Location")
			body, done := w.stall(w.newClient(h2), at, "1234")
			id := strings.TrimPrefix(at, "/v1/uploads/")
			w.stop()
			_ = body.Close()
			<-done
			u, err := w.uploads.Lookup(id)
			must(t, err)
			st, err := os.Stat(u.Path)
			must(t, err)
			if u.Offset != 4 || st.Size() != 4 {
				t.Errorf("offset %d, %d bytes on disk", u.Offset, st.Size())
			}
		})
	}
}

// stall sends the first bytes of an upload and keeps the PATCH open. It returns once the server has written them, so
// the request holds the upload's lock. The channel gets the status, or closes if the connection breaks.
func (w *origin) stall(c *http.Client, path, part string) (io.Closer, <-chan int) {
	w.t.Helper()
	r, body := io.Pipe()
	ctx, cancel := context.WithCancel(w.t.Context())
	w.t.Cleanup(cancel)
	req, err := http.NewRequestWithContext(ctx, "PATCH", w.url+path, r)
	must(w.t, err)
	for k, v := range map[string]string{"Authorization": "Bearer " + token, "Tus-Resumable": "1.0.0", "Upload-Offset": "0",
		"Content-Type": "application/offset+octet-stream"} {
		req.Header.Set(k, v)
	}
	done := make(chan int, 1)
	go func() {
		defer close(done)
		res, err := c.Do(req)
		if err != nil {
			return
		}
		_ = res.Body.Close()
		done <- res.StatusCode
	}()
	_, err = io.WriteString(body, part)
	must(w.t, err)
	u, err := w.uploads.Lookup(strings.TrimPrefix(path, "/v1/uploads/"))
	must(w.t, err)
	w.await("the stalled request's bytes on disk", func() bool {
		st, err := os.Stat(u.Path)
		return err == nil && st.Size() == int64(len(part))
	})
	return body, done
}

// A client that announces a body and sends none is answered and disconnected, on streaming routes too.
func TestRefusedRequestFreesItsConnection(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	w := open(t, cluster{})
	conf := w.newClient(false).Transport.(againstSchema).next.(*http.Transport).TLSClientConfig
	for _, line := range []string{"PATCH /v1/uploads/x", "POST /v1/uploads", "POST /v1/uploads:check", "POST /v1/archives"} {
		conn, err := (&tls.Dialer{Config: conf}).DialContext(t.Context(), "tcp", strings.TrimPrefix(w.url, "https://"))
		must(t, err)
		must(t, conn.SetDeadline(time.Now().Add(hang)))
		_, err = io.WriteString(conn, line+" HTTP/1.1\r\nHost: x\r\nContent-Length: 1000\r\n\r\n")
		must(t, err)
		r := bufio.NewReader(conn)
		if res, err := http.ReadResponse(r, nil); err != nil || res.StatusCode != 401 {
			t.Errorf("%s: %v, %v", line, res, err)
		} else if _, err := io.Copy(io.Discard, r); err != nil {
			t.Errorf("%s: the connection stays open: %v", line, err)
		}
		_ = conn.Close()
	}
}

func TestNewRequestReplacesAStalledUploadOverHTTP2(t *testing.T) {
	w := open(t, cluster{})
	up := w.want(201, nil, "POST", "/v1/uploads", "", "Tus-Resumable", "1.0.0", "Upload-Length", "10")
	at := up.Header.Get("Location")
	_, stalled := w.stall(w.newClient(true), at, "1234")
	head := w.want(200, nil, "HEAD", at, "", "Tus-Resumable", "1.0.0")
	if offset := head.Header.Get("Upload-Offset"); offset != "4" {
		t.Fatalf("offset %s, want 4", offset)
	}
	if status := <-stalled; status != http.StatusLocked {
		t.Errorf("the replaced request got %d, want 423", status)
	}
	a := w.want(204, nil, "PATCH", at, "567890", "Tus-Resumable", "1.0.0", "Upload-Offset", "4", "Content-Type", "application/offset+octet-stream")
	if a.Header.Get("Upload-Offset") != "10" || a.ProtoMajor != 2 {
		t.Errorf("%s %v", a.Proto, a.Header)
	}
}
