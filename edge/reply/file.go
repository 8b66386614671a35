package reply

import (
	"net/http"

	"github.com/streamgate/streamgate/internal/net/webfile"
)

// File is a file in memory, plain and compressed.
type File struct{ webfile.File }

// NewFile returns a file with the compressed forms that save enough. Its ETag is that of the plain form, without quotes.
func NewFile(contentType, etag string, plain []byte) *File {
	return &File{*webfile.New(contentType, etag, plain)}
}

// Hash returns an ETag, without quotes, for bytes that have no CID.
func Hash(b []byte) string { return webfile.Hash(b) }

// For returns the form that a request prefers.
func (f *File) For(r *http.Request, cacheControl string) Representation {
	form := f.File.For(r)
	return Representation{ETag: form.ETag, ContentType: f.ContentType, CacheControl: cacheControl, Body: form.Body, Encoding: form.Encoding, Varies: f.Varies()}
}

// Send answers a GET or HEAD request.
func (f *File) Send(w http.ResponseWriter, r *http.Request, cacheControl string) {
	f.For(r, cacheControl).Send(w, r)
}
