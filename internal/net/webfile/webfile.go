// Package webfile holds the static files of web pages in memory, plain and compressed, and picks
// the encoding that a client accepts.
package webfile

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"io/fs"
	"mime"
	"net/http"
	"path"
	"strconv"
	"strings"
	"sync"

	"github.com/andybalholm/brotli"
)

// File is a file in memory, plain and compressed.
type File struct {
	ContentType string
	ETag        string // of the plain form, without quotes
	Plain       []byte
	// Gzip and Brotli are nil if they would save too little, or are deferred. Use For to get a form.
	Gzip, Brotli []byte

	// deferred, unless nil, returns the file with its compressed forms. The first call makes them.
	deferred func() *File
}

const (
	// Files may be compressed while a viewer waits. These levels take milliseconds, and the result
	// is at most a few percent larger than with the best ones.
	gzipLevel   = 6
	brotliLevel = 5
	// minCompressed is the smallest size that is compressed. A smaller file fits into one or two
	// packets anyway.
	minCompressed = 1 << 10
)

// New returns a file with the compressed forms that save enough.
func New(contentType, etag string, plain []byte) *File {
	f := &File{ContentType: contentType, ETag: etag, Plain: plain}
	if len(plain) < minCompressed {
		return f
	}
	f.Gzip = compress(plain, func(w io.Writer) io.WriteCloser {
		z, _ := gzip.NewWriterLevel(w, gzipLevel) // fails only if the level is invalid
		return z
	})
	f.Brotli = compress(plain, func(w io.Writer) io.WriteCloser { return brotli.NewWriterLevel(w, brotliLevel) })
	return f
}

// compress returns nil if compression saves less than a tenth.
func compress(plain []byte, compressor func(io.Writer) io.WriteCloser) []byte {
	var out bytes.Buffer
	z := compressor(&out)
	_, _ = z.Write(plain) // writing to a buffer never fails
	_ = z.Close()
	if !savesEnough(out.Bytes(), plain) {
		return nil
	}
	return out.Bytes()
}

// savesEnough reports whether a compressed form is at least a tenth smaller.
func savesEnough(compressed, plain []byte) bool {
	return len(compressed) > 0 && len(compressed) < len(plain)*9/10
}

// Hash returns an ETag, without quotes, for bytes that have no CID.
func Hash(b []byte) string {
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:16])
}

// Built returns a file of a build, with the compressed forms that the build made (name.gz, name.br). Without them, it
// compresses the file for its first request: compressing all pages would delay a node's start by half a second.
func Built(from fs.FS, name string) (*File, error) {
	plain, err := fs.ReadFile(from, name)
	if err != nil {
		return nil, err
	}
	contentType := mime.TypeByExtension(path.Ext(name))
	if contentType == "" {
		contentType = "application/octet-stream"
	}
	f := &File{ContentType: contentType, ETag: Hash(plain), Plain: plain}

	gz, err := fs.ReadFile(from, name+".gz")
	if err != nil {
		f.deferred = sync.OnceValue(func() *File { return New(contentType, f.ETag, plain) })
		return f, nil
	}
	if savesEnough(gz, plain) {
		f.Gzip = gz
	}
	if br, err := fs.ReadFile(from, name+".br"); err == nil && savesEnough(br, plain) {
		f.Brotli = br
	}
	return f, nil
}

// IsCompressed reports whether a file of a build is the compressed form of another one.
func IsCompressed(name string) bool {
	return strings.HasSuffix(name, ".gz") || strings.HasSuffix(name, ".br")
}

// Form is one of the forms of a file.
type Form struct {
	Body     []byte
	Encoding string // gzip, br, or empty for the plain form
	ETag     string // with quotes
}

// Varies reports whether the file has several forms.
func (f *File) Varies() bool {
	f = f.complete()
	return f.Gzip != nil || f.Brotli != nil
}

// complete returns the file with all its forms.
func (f *File) complete() *File {
	if f.deferred != nil {
		return f.deferred()
	}
	return f
}

// For returns the form that a request prefers. Each form has its own ETag, because its bytes
// differ (RFC 9110, 8.8.3.3).
func (f *File) For(r *http.Request) Form {
	f = f.complete()
	out := Form{Body: f.Plain, ETag: `"` + f.ETag + `"`}
	if !f.Varies() {
		return out
	}
	accept := strings.Join(r.Header.Values("Accept-Encoding"), ",")
	best := 0.0
	if q := weight(accept, "gzip"); f.Gzip != nil && q > 0 {
		best, out.Body, out.Encoding = q, f.Gzip, "gzip"
	}
	if q := weight(accept, "br"); f.Brotli != nil && q > 0 && q >= best {
		out.Body, out.Encoding = f.Brotli, "br"
	}
	if out.Encoding != "" {
		out.ETag = `"` + f.ETag + "-" + out.Encoding + `"`
	}
	return out
}

// weight returns the preference of an Accept-Encoding field for a coding, from 0 for "not
// acceptable" to 1 (RFC 9110, 12.5.3).
func weight(accept, coding string) float64 {
	any := 0.0
	for part := range strings.SplitSeq(accept, ",") {
		name, params, _ := strings.Cut(part, ";")
		name = strings.TrimSpace(name)
		if !strings.EqualFold(name, coding) && name != "*" {
			continue
		}
		q := 1.0
		if value, ok := strings.CutPrefix(strings.ToLower(strings.TrimSpace(params)), "q="); ok {
			var err error
			if q, err = strconv.ParseFloat(value, 64); err != nil || !(q >= 0 && q <= 1) { // also rejects NaN
				q = 0
			}
		}
		if name != "*" {
			return q
		}
		any = q
	}
	return any
}
