package rest

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"mime"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// MaxListedWallets is as many as a collection of passes can have.
	MaxListedWallets = 10_000
	// maxWalletListBytes allows a row of 400 bytes for each.
	maxWalletListBytes = 4 << 20
)

// ReadUpTo reads a request's body. Above the limit, it fails with TooLarge and the given message.
func ReadUpTo(w http.ResponseWriter, r *http.Request, limit int64, format string, args ...any) ([]byte, error) {
	const op = "origin/rest.ReadUpTo"
	raw, err := io.ReadAll(http.MaxBytesReader(w, r.Body, limit))
	if _, isTooLarge := errors.AsType[*http.MaxBytesError](err); isTooLarge {
		return nil, fault.New(op, fault.TooLarge, format, args...)
	}
	return raw, fault.As(op, fault.Invalid, err)
}

// ReadList reads a list of wallets or orders, in any encoding.
func ReadList(w http.ResponseWriter, r *http.Request) ([]byte, error) {
	return ReadUpTo(w, r, maxWalletListBytes,
		"the list is larger than %d MiB: split it, or delete the columns that you do not need", maxWalletListBytes>>20)
}

// SendJPEG answers with a picture that only the caller may cache.
func SendJPEG(w http.ResponseWriter, r *http.Request, jpeg []byte) {
	h := w.Header()
	h.Set("Content-Type", "image/jpeg")
	sum := sha256.Sum256(jpeg)
	h.Set("ETag", `"`+hex.EncodeToString(sum[:16])+`"`)
	h.Set("Cache-Control", "private, no-cache")
	if r.URL.Query().Has("version") { // a new poster or file comes with a new version of the video
		h.Set("Cache-Control", "private, max-age=604800")
	}
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(jpeg))
}

// SendCSVFile answers with a table to download.
func SendCSVFile(w http.ResponseWriter, name string, csv []byte) {
	w.Header().Set("Content-Type", "text/csv; charset=utf-8")
	w.Header().Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": name}))
	w.Header().Set("Content-Length", strconv.Itoa(len(csv)))
	_, _ = w.Write(csv) // fails only if the client has left
}
