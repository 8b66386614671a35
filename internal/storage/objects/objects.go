// Package objects stores files by name, in a folder or in a bucket of any S3-compatible server. No
// other package imports the S3 client.
//
// Writes are atomic, and every byte is checked against a hash in transit. Calls that fail because
// the server is down, slow or busy are retried for up to Config.Patience. A Store is safe for
// concurrent use.
//
// A bucket may have versions or Object Lock. Its credentials come from a file, or from a source that variables name.
//
// Requests are signed with their body's SHA-256, which every server must verify. That costs one more pass over the
// body, in which a caller that knows the sum also detects damage on its own disk. Uploads also carry Content-MD5, which
// Object Lock requires.
//
// Retries are ours, because the library gives up within seconds. Transient errors are retried for two minutes, and
// downloads resume. Other errors fail at once.
package objects

import (
	"context"
	"io"
	"iter"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// maxName is the longest name in bytes. S3 allows 1,024 together with the prefix.
const maxName = 512

// Object describes a stored object.
type Object struct {
	Name     string
	Size     int64 // bytes
	Modified time.Time
}

// Store is a place for objects. Names are paths of letters, digits and "-_.=+" with slashes in
// between, and no part begins with a dot.
type Store interface {
	// Put stores size bytes of body under a name and replaces what was there. The bytes must have the
	// SHA-256 sum, unless it is nil; otherwise Put fails with Corrupt and changes nothing.
	Put(ctx context.Context, name string, body io.ReaderAt, size int64, sum []byte) error
	// Get reads length bytes from an offset, or up to the end if length is negative. It fails with
	// NotFound if there is no such object. The reader fails if the object is shorter than asked for.
	Get(ctx context.Context, name string, offset, length int64) (io.ReadCloser, error)
	// Head describes an object, or fails with NotFound.
	Head(ctx context.Context, name string) (Object, error)
	// List yields the objects whose names begin with prefix and are greater than after, ordered by the
	// bytes of their names. An error ends the list.
	List(ctx context.Context, prefix, after string) iter.Seq2[Object, error]
	// Delete deletes objects. It is no error if one does not exist. It fails with Forbidden if a retention rule or a
	// missing permission protects some of them; a bucket then still deletes the others.
	Delete(ctx context.Context, names ...string) error
	// String names the location without credentials.
	String() string
}

// ReadAll returns a whole object. It fails with TooLarge if the object is larger than limit.
func ReadAll(ctx context.Context, s Store, name string, limit int64) ([]byte, error) {
	const op = "internal/storage/objects.ReadAll"
	r, err := s.Get(ctx, name, 0, -1)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	b, err := io.ReadAll(io.LimitReader(r, limit+1))
	switch {
	case err != nil:
		return nil, fault.Wrap(op, err)
	case int64(len(b)) > limit:
		return nil, fault.New(op, fault.TooLarge, "%s has more than %d bytes", name, limit)
	}
	return b, nil
}

// checkName returns Invalid for a name that a folder or a server could understand differently.
func checkName(op, name string) error {
	if name == "" || len(name) > maxName {
		return fault.New(op, fault.Invalid, "object name has %d bytes, want 1 to %d", len(name), maxName)
	}
	for part := range strings.SplitSeq(name, "/") {
		if part == "" || part[0] == '.' || len(part) > 255 || strings.ContainsFunc(part, strange) {
			return fault.New(op, fault.Invalid, "object name %.80q: want letters, digits and -_.=+ between slashes, and no leading dot", name)
		}
	}
	return nil
}

func strange(r rune) bool {
	return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9') && !strings.ContainsRune("-_.=+", r)
}

func checkSum(op, name string, n, size int64, got, want []byte) error {
	switch {
	case n != size:
		return fault.New(op, fault.Corrupt, "%s ends after %d of %d bytes", name, n, size)
	case want != nil && string(got) != string(want):
		return fault.New(op, fault.Corrupt, "%s has the SHA-256 %x, want %x", name, got, want)
	}
	return nil
}
