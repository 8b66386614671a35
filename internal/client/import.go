package client

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/title"
)

const (
	carType = "application/vnd.ipld.car"
	// fingerprintBytes of the file's start and end are hashed. A CAR starts with the CID of
	// everything in it.
	fingerprintBytes = 64 << 10
	// maxCARHeader is far above the header of a CAR with one root.
	maxCARHeader = 4 << 10
)

// Imported is the result of an import.
type Imported struct {
	Video map[string]any `json:"video"`
	Keys  bool           `json:"keys"`
	Notes []string       `json:"notes"`
	// Blocks is how many blocks the archive has; the origin already had Known of them.
	Blocks int `json:"blocks"`
	Known  int `json:"blocks_known"`
}

// archiveStatus is an archive that an origin receives or imports.
type archiveStatus struct {
	Upload      string         `json:"upload"`
	Fingerprint string         `json:"fingerprint"`
	Size        int64          `json:"size"`
	Offset      int64          `json:"offset"`
	State       string         `json:"state"`
	Checked     int64          `json:"checked"`
	ExpiresAt   time.Time      `json:"expires_at"`
	New         bool           `json:"new"`
	Result      *Imported      `json:"result"`
	Problem     *fault.Problem `json:"problem"`
}

// Import sends a CAR file that an export wrote, and has the origin import it. It continues
// after lost connections and restarts of the origin. Called again with the same file, it
// continues where the earlier call stopped.
func (c *Client) Import(ctx context.Context, file string, asNew bool, w Watch) (Imported, error) {
	const op = "internal/client.Import"
	f, info, err := openFile(file)
	if err != nil {
		return Imported{}, err
	}
	defer f.Close()
	t := &carImport{Client: c, w: w, f: f, file: file, size: info.Size(), asNew: asNew}
	if err := t.checkFile(); err != nil {
		return Imported{}, err
	}
	a, err := t.findOrCreate(ctx)
	if err != nil {
		return Imported{}, fault.Wrap(op, err)
	}
	if a.State != "imported" {
		if a.Offset, err = t.sendRest(ctx, t.uploadURL(a), t.f, a.Offset, a.Size, t.w); err != nil {
			return Imported{}, fault.Wrap(op, err)
		}
		if a, err = t.awaitImport(ctx, a); err != nil {
			return Imported{}, fault.Wrap(op, err)
		}
	}
	// The origin need not keep the result any longer. It expires if this request is lost.
	_ = t.deleteUpload(ctx, t.uploadURL(a))
	return *a.Result, nil
}

// carImport is one call of Import.
type carImport struct {
	*Client
	w           Watch
	f           *os.File
	file        string
	size        int64
	asNew       bool
	fingerprint string
}

func (t *carImport) uploadURL(a archiveStatus) string { return t.base + uploadsPath + a.Upload }

// checkFile computes the file's fingerprint and rejects a file that is not a CAR before
// anything is sent.
func (t *carImport) checkFile() error {
	const op = "internal/client.Import"
	sum := sha256.New()
	fmt.Fprintf(sum, "%d\n", t.size)
	first, err := io.ReadAll(io.NewSectionReader(t.f, 0, fingerprintBytes))
	if err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	last, err := io.ReadAll(io.NewSectionReader(t.f, max(t.size-fingerprintBytes, 0), fingerprintBytes))
	if err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	n, k := binary.Uvarint(first)
	if k <= 0 || n == 0 || n > maxCARHeader || uint64(len(first)-k) < n ||
		!bytes.Contains(first[k:][:n], []byte("eroots")) || !bytes.Contains(first[k:][:n], []byte("gversion\x01")) { // CBOR texts
		return fault.New(op, fault.Invalid, "%s is not an archive that 'streamgate video export' wrote (CAR version 1)", t.file)
	}
	sum.Write(first)
	sum.Write(last)
	t.fingerprint = hex.EncodeToString(sum.Sum(nil))
	return nil
}

// findOrCreate returns what the origin has of the file, or a new upload.
func (t *carImport) findOrCreate(ctx context.Context) (archiveStatus, error) {
	best, err := t.find(ctx)
	switch {
	case err != nil:
		return best, err
	case best.Result != nil:
		t.w.note("the origin has already imported this file; an earlier run did not get the answer")
		return best, nil
	case best.Upload != "":
		t.w.note(fmt.Sprintf("resuming at byte %d of %d", best.Offset, best.Size))
		return best, nil
	}
	meta := map[string]string{"filename": title.FileName(t.file), "filetype": carType, "fingerprint": t.fingerprint}
	key := rand.Text()
	location, err := retry(ctx, t.w, func() (string, error) {
		l, _, err := t.create(ctx, t.size, meta, key)
		return l, retryable(err)
	})
	if err != nil {
		return best, err
	}
	return archiveStatus{Upload: location[strings.LastIndexByte(location, '/')+1:], Size: t.size}, nil
}

// find returns the best earlier upload of the file: one that is imported, or else the one
// with the most bytes. Upload is empty if there is none.
func (t *carImport) find(ctx context.Context) (best archiveStatus, err error) {
	for token, more := "", true; more; more = token != "" {
		page, err := retry(ctx, t.w, func() (p struct {
			Archives []archiveStatus `json:"archives"`
			Next     string          `json:"next_page_token"`
		}, err error) {
			return p, retryable(t.Call(ctx, http.MethodGet, "/v1/archives?page_token="+url.QueryEscape(token), nil, &p))
		})
		if err != nil {
			return best, err
		}
		for _, a := range page.Archives {
			if a.Fingerprint != t.fingerprint || a.Size != t.size {
				continue
			}
			ok, err := t.usable(ctx, a)
			if err != nil {
				return best, err
			}
			if ok && (best.Upload == "" || a.Result != nil || best.Result == nil && a.Offset > best.Offset) {
				best = a
			}
		}
		token = page.Next
	}
	return best, nil
}

// usable reports whether an earlier upload of the file can be continued, and deletes one that
// cannot.
func (t *carImport) usable(ctx context.Context, a archiveStatus) (bool, error) {
	switch a.State {
	case "refused":
		why := ""
		if a.Problem != nil {
			why = " (" + a.Problem.Detail + ")"
		}
		t.w.note("an earlier import was rejected" + why + ": starting over")
		return false, t.deleteUpload(ctx, t.uploadURL(a))
	case "imported":
		if a.New != t.asNew || a.Result == nil {
			return false, nil
		}
		id, _ := a.Result.Video["id"].(string)
		err := t.Call(ctx, http.MethodGet, "/v1/videos/"+url.PathEscape(id), nil, nil)
		if fault.KindOf(err) == fault.NotFound && err != nil { // the video was deleted: import it again
			return false, t.deleteUpload(ctx, t.uploadURL(a))
		}
		return err == nil, err
	}
	return true, nil
}
