package objects

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// probePrefix is apart from the names that origins and backups use.
	probePrefix = "probes/"
	probeText   = "StreamGate checked this location. You can delete this object.\n"
	// probeAge is the age from which a probe object cannot belong to a check that still runs.
	probeAge = time.Hour
)

// Report is what Probe found out about a location that can be written, read and listed.
type Report struct {
	Says     string // the location, its credentials and its settings
	Refused  error  // why an object could not be replaced or deleted, nil if it could
	Warnings []Warning
}

// Probe writes, reads, lists, replaces and deletes an object of its own, and reviews the bucket's settings. Each step may
// take as long as within, and is not retried. An error names the step. Probe is safe beside other users of the location,
// and creates no folder.
func Probe(ctx context.Context, cfg Config, within time.Duration) (Report, error) {
	at, err := parse(cfg.URL)
	if err != nil {
		return Report{}, err
	}
	if at.folder != "" {
		return probeFolder(at.folder)
	}
	cfg.Patience = time.Nanosecond
	s, err := Open(cfg)
	if err != nil {
		return Report{}, err
	}
	p := &probe{bucket: s.(*bucket), within: within, backups: cfg.Backups, name: probePrefix + strings.ToLower(rand.Text())}
	return p.run(ctx)
}

// probe checks one bucket.
type probe struct {
	*bucket
	within  time.Duration
	backups bool
	name    string
	old     []string // left by checks that were interrupted, or could not delete
}

func (p *probe) run(ctx context.Context) (r Report, err error) {
	if err := p.step(ctx, "list objects", p.findOld); err != nil {
		return r, err
	}
	var versions bool
	var retention string
	_ = p.step(ctx, "read the settings", func(ctx context.Context) error { // the key need not be allowed to
		versions, retention = p.hasVersions(ctx), p.defaultRetention(ctx)
		r.Warnings = p.review(ctx, versions, p.backups)
		return nil
	})
	r.Says = fmt.Sprintf("%s, credentials from %s", p.bucket, p.signer)
	if versions {
		r.Says += ", with versions"
	}
	if retention != "" {
		r.Says += ", Object Lock for " + retention
		err = cmp.Or(p.step(ctx, "write an object", p.writeAndAbort), p.step(ctx, "read an object", p.readAny))
	} else if err = p.step(ctx, "write an object", p.write); err != nil {
		return r, err
	} else if err = p.step(ctx, "read an object", p.readBack); err == nil {
		r.Refused = p.step(ctx, "replace an object", p.write)
	}
	ctx = context.WithoutCancel(ctx) // clean up after an interruption too
	r.Refused = cmp.Or(p.step(ctx, "delete an object", func(ctx context.Context) error { return p.Delete(ctx, append(p.old, p.name)...) }), r.Refused)
	if versions {
		_ = p.step(ctx, "delete its versions", p.purge) // otherwise the lifecycle rule does
	}
	if r.Refused != nil && fault.KindOf(r.Refused) != fault.Forbidden {
		return r, cmp.Or(err, r.Refused)
	}
	return r, err
}

// step runs fn for a limited time, and says in its error what was tried.
func (p *probe) step(ctx context.Context, what string, fn func(context.Context) error) error {
	const op = "internal/storage/objects.Probe"
	ctx, cancel := context.WithTimeout(ctx, p.within)
	defer cancel()
	err := p.fault(op, fn(ctx))
	switch {
	case err == nil:
		return nil
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return fault.New(op, fault.Unavailable, "cannot %s: no response within %v from %s, with credentials from %s", what, p.within, p.bucket, p.signer)
	}
	return fault.New(op, fault.KindOf(err), "cannot %s: %s", what, fault.Detail(err))
}

func (p *probe) findOld(ctx context.Context) error {
	for o, err := range p.List(ctx, probePrefix, "") {
		if err != nil || len(p.old) == deleteBatch {
			return err
		}
		if o.Size == int64(len(probeText)) && len(o.Name) == len(p.name) && time.Since(o.Modified) > probeAge {
			p.old = append(p.old, o.Name)
		}
	}
	return nil
}

// defaultRetention returns how long Object Lock keeps each new object, or nothing if it does not or that is unknown.
func (p *probe) defaultRetention(ctx context.Context) string {
	_, _, n, unit, err := p.client.GetObjectLockConfig(ctx, p.bucket.bucket)
	if err != nil || n == nil || unit == nil {
		return ""
	}
	text := fmt.Sprintf("%d %s", *n, strings.ToLower(string(*unit)))
	if *n == 1 {
		return strings.TrimSuffix(text, "s")
	}
	return text
}

func (p *probe) write(ctx context.Context) error {
	return p.Put(ctx, p.name, strings.NewReader(probeText), int64(len(probeText)), nil)
}

func (p *probe) readBack(ctx context.Context) error {
	got, err := ReadAll(ctx, p.bucket, p.name, 1<<10)
	if err != nil {
		return err
	}
	for o, err := range p.List(ctx, p.name, "") {
		if err != nil || o.Name == p.name && string(got) == probeText {
			return err
		}
	}
	return fault.New("", fault.Corrupt, "%s does not list the object that was just written, or returns other bytes", p.bucket)
}

// writeAndAbort tests the right to write with a multipart upload, because Object Lock would keep a finished object.
func (p *probe) writeAndAbort(ctx context.Context) error {
	key := p.prefix + p.name
	id, err := p.client.NewMultipartUpload(ctx, p.bucket.bucket, key, minio.PutObjectOptions{})
	if err != nil {
		return err
	}
	defer p.abort(ctx, key, id, p.within)
	body := io.NewSectionReader(strings.NewReader(probeText), 0, int64(len(probeText)))
	sums, err := digest(body, io.Discard)
	if err == nil {
		_, err = p.putPart(ctx, key, id, 1, body, sums)
	}
	return err
}

// readAny reads the first byte of any object. In an empty bucket it asks for one that does not exist.
func (p *probe) readAny(ctx context.Context) error {
	name := p.name
	for o, err := range p.List(ctx, "", "") {
		if err != nil {
			return err
		}
		if o.Size > 0 {
			name = o.Name
			break
		}
	}
	r, err := p.Get(ctx, name, 0, 1)
	if err == nil {
		return r.Close()
	}
	if fault.KindOf(err) == fault.NotFound {
		return nil
	}
	return err
}

// purge deletes the versions of the probe object. The delete marker goes last, or a version that cannot be deleted would
// reappear.
func (p *probe) purge(ctx context.Context) error {
	key := p.prefix + p.name
	var ids []string
	for v := range p.client.ListObjectsIter(ctx, p.bucket.bucket, minio.ListObjectsOptions{Prefix: key, Recursive: true, WithVersions: true}) {
		switch {
		case v.Err != nil:
			return v.Err
		case v.IsDeleteMarker:
			ids = append(ids, v.VersionID)
		default:
			ids = append([]string{v.VersionID}, ids...)
		}
	}
	for _, id := range ids {
		if err := p.client.RemoveObject(ctx, p.bucket.bucket, key, minio.RemoveObjectOptions{VersionID: id}); err != nil {
			return err
		}
	}
	return nil
}

// probeFolder uses a hidden file and no folder, because a folder made by root would lock the node's user out.
func probeFolder(dir string) (Report, error) {
	fail := func(what string, err error) (Report, error) {
		kind := fault.Unavailable
		if errors.Is(err, fs.ErrPermission) || errors.Is(err, unix.EROFS) {
			kind = fault.Forbidden
		}
		return Report{}, fault.New("internal/storage/objects.Probe", kind, "cannot %s %s: %v", what, dir, err)
	}
	exists := dir
	for _, err := os.Lstat(exists); errors.Is(err, fs.ErrNotExist); _, err = os.Lstat(exists) { // the root exists
		exists = filepath.Dir(exists)
	}
	if exists != dir {
		if err := unix.Access(exists, unix.W_OK|unix.X_OK); err != nil {
			return fail("create", err)
		}
		return Report{Says: dir + ", made when it is first used"}, nil
	}
	if _, err := os.ReadDir(dir); err != nil {
		return fail("list", err)
	}
	if err := unix.Access(filepath.Join(dir, unfinished), unix.W_OK|unix.X_OK); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fail("write to "+unfinished+" in", err)
	}
	f, err := os.CreateTemp(dir, ".probe-*")
	if err != nil {
		return fail("write to", err)
	}
	_, err = f.WriteString(probeText)
	err = cmp.Or(err, f.Sync(), f.Close())
	got, unread := os.ReadFile(f.Name())
	r := Report{Says: dir, Refused: os.Remove(f.Name())}
	switch {
	case err != nil:
		return fail("write to", err)
	case unread != nil || !bytes.Equal(got, []byte(probeText)):
		return fail("read from", cmp.Or(unread, errors.New("a file has other bytes than were written")))
	}
	return r, nil
}
