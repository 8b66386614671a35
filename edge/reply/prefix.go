package reply

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"hash/crc32"
	"net/http"
	"strconv"

	"github.com/streamgate/streamgate/internal/net/webfile"
)

// Prefix is the long beginning of a response whose last few bytes differ for each request. It is compressed once.
type Prefix struct {
	forms webfile.File // its Gzip is a stream without the final block and the trailer
	crc   uint32
}

// NewPrefix compresses the beginning of responses.
func NewPrefix(contentType string, plain []byte) *Prefix {
	var compressed bytes.Buffer
	z := gzip.NewWriter(&compressed)
	_, _ = z.Write(plain) // writing to a buffer never fails
	_ = z.Flush()         // ends at a byte boundary, and leaves the stream open
	forms := webfile.File{ContentType: contentType, Plain: plain, Gzip: compressed.Bytes()}
	return &Prefix{forms: forms, crc: crc32.ChecksumIEEE(plain)}
}

// Send sends the prefix and an end of less than 64 KiB. The response must not be cached.
func (p *Prefix) Send(w http.ResponseWriter, r *http.Request, end []byte) {
	form, h := p.forms.For(r), w.Header()
	if form.Encoding != "" {
		h.Set("Content-Encoding", form.Encoding)
		end = p.gzipEnd(end)
	}
	h.Add("Vary", "Accept-Encoding")
	h.Set("Content-Type", p.forms.ContentType)
	h.Set("Cache-Control", "no-store")
	h.Set("Content-Length", strconv.Itoa(len(form.Body)+len(end)))
	_, _ = w.Write(form.Body) // the client may be gone
	_, _ = w.Write(end)
}

// gzipEnd returns an uncompressed final block (RFC 1951, 3.2.4) and the trailer (RFC 1952, 2.3).
func (p *Prefix) gzipEnd(end []byte) []byte {
	const finalStoredBlock = 1
	out := []byte{finalStoredBlock}
	out = binary.LittleEndian.AppendUint16(out, uint16(len(end)))
	out = binary.LittleEndian.AppendUint16(out, ^uint16(len(end)))
	out = append(out, end...)
	out = binary.LittleEndian.AppendUint32(out, crc32.Update(p.crc, crc32.IEEETable, end))
	return binary.LittleEndian.AppendUint32(out, uint32(len(p.forms.Plain)+len(end)))
}
