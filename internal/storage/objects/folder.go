package objects

import (
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"io/fs"
	"iter"
	"os"
	"path"
	"slices"
	"strings"
	"uuid"

	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/internal/fault"
)

// unfinished is the folder for files that are being written. No object can have its name.
const unfinished = ".unfinished"

// folder stores each object in a file.
type folder struct {
	root *os.Root
	path string
}

func openFolder(dir string) (Store, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fault.As("internal/storage/objects.Open", fault.Unavailable, err)
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, fault.As("internal/storage/objects.Open", fault.Unavailable, err)
	}
	return &folder{root: root, path: dir}, nil
}

// String implements Store.
func (f *folder) String() string { return f.path }

// Put writes a file, syncs it and moves it to its name.
func (f *folder) Put(ctx context.Context, name string, body io.ReaderAt, size int64, sum []byte) (err error) {
	const op = "internal/storage/objects.Put"
	if err := checkName(op, name); err != nil {
		return err
	}
	if err := f.root.MkdirAll(unfinished, 0o700); err != nil {
		return f.fault(op, err)
	}
	temporary := path.Join(unfinished, uuid.New().String())
	file, err := f.root.OpenFile(temporary, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return f.fault(op, err)
	}
	defer func() {
		if err != nil {
			_ = f.root.Remove(temporary) // a left-over file wastes space but does no harm
		}
	}()
	h := sha256.New()
	n, err := io.Copy(io.MultiWriter(file, h), &untilDone{ctx: ctx, r: io.NewSectionReader(body, 0, size)})
	if err == nil {
		err = file.Sync()
	}
	if err = errors.Join(err, file.Close()); err != nil {
		return f.fault(op, err)
	}
	if err := checkSum(op, name, n, size, h.Sum(nil), sum); err != nil {
		return err
	}
	return f.fault(op, f.move(temporary, name))
}

// moveTries is how often a file is moved again after Delete has removed its empty folder.
const moveTries = 10

func (f *folder) move(from, to string) (err error) {
	dir := path.Dir(to)
	for range moveTries {
		if err = f.root.MkdirAll(dir, 0o700); err == nil {
			err = f.root.Rename(from, to)
		}
		if !errors.Is(err, fs.ErrNotExist) {
			break
		}
	}
	if err != nil {
		return err
	}
	return f.sync(dir)
}

// sync makes a rename durable.
func (f *folder) sync(dir string) error {
	d, err := f.root.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}

// untilDone ends with the context.
type untilDone struct {
	ctx context.Context
	r   io.Reader
}

func (u *untilDone) Read(p []byte) (int, error) {
	if err := u.ctx.Err(); err != nil {
		return 0, err
	}
	return u.r.Read(p)
}

// Get implements Store.
func (f *folder) Get(ctx context.Context, name string, offset, length int64) (io.ReadCloser, error) {
	const op = "internal/storage/objects.Get"
	if err := checkName(op, name); err != nil {
		return nil, err
	}
	file, err := f.root.Open(name)
	if err != nil {
		return nil, f.fault(op, err)
	}
	info, err := file.Stat()
	if err == nil && info.IsDir() {
		err = fs.ErrNotExist
	}
	if err == nil && length < 0 {
		length = info.Size() - offset
	}
	if err == nil && (offset < 0 || length < 0 || offset+length > info.Size()) {
		err = fault.New(op, fault.Invalid, "%s has %d bytes, asked for %d from %d", name, info.Size(), length, offset)
	}
	if err != nil {
		return nil, errors.Join(f.fault(op, err), file.Close())
	}
	return struct {
		io.Reader
		io.Closer
	}{&exactReader{r: &untilDone{ctx: ctx, r: io.NewSectionReader(file, offset, length)}, left: length, name: name}, file}, nil
}

// Head implements Store.
func (f *folder) Head(_ context.Context, name string) (Object, error) {
	const op = "internal/storage/objects.Head"
	if err := checkName(op, name); err != nil {
		return Object{}, err
	}
	info, err := f.root.Stat(name)
	if err == nil && info.IsDir() {
		err = fs.ErrNotExist
	}
	if err != nil {
		return Object{}, f.fault(op, err)
	}
	return Object{Name: name, Size: info.Size(), Modified: info.ModTime()}, nil
}

// List implements Store. It keeps the entries of one folder at a time in memory, for each level.
func (f *folder) List(ctx context.Context, prefix, after string) iter.Seq2[Object, error] {
	return func(yield func(Object, error) bool) {
		f.walk(ctx, ".", prefix, after, yield)
	}
}

// walk yields the objects below dir and returns false if the caller wants no more.
func (f *folder) walk(ctx context.Context, dir, prefix, after string, yield func(Object, error) bool) bool {
	const op = "internal/storage/objects.List"
	entries, err := fs.ReadDir(f.root.FS(), dir)
	if errors.Is(err, fs.ErrNotExist) { // deleted meanwhile
		return true
	}
	if err = errors.Join(err, ctx.Err()); err != nil {
		yield(Object{}, f.fault(op, err))
		return false
	}
	// As in a bucket, a folder's slash counts in the order: a-b, a/b, a0.
	full := func(e fs.DirEntry) string {
		name := path.Join(dir, e.Name())
		if e.IsDir() {
			name += "/"
		}
		return name
	}
	slices.SortFunc(entries, func(a, b fs.DirEntry) int { return strings.Compare(full(a), full(b)) })
	for _, e := range entries {
		name := full(e)
		switch {
		case e.Name()[0] == '.':
		case e.IsDir():
			inside := strings.HasPrefix(name, prefix) || strings.HasPrefix(prefix, name)
			if past := name < after && !strings.HasPrefix(after, name); inside && !past && !f.walk(ctx, name[:len(name)-1], prefix, after, yield) {
				return false
			}
		case strings.HasPrefix(name, prefix) && name > after:
			info, err := e.Info()
			if errors.Is(err, fs.ErrNotExist) {
				continue
			}
			if err != nil {
				yield(Object{}, f.fault(op, err))
				return false
			}
			if !yield(Object{Name: name, Size: info.Size(), Modified: info.ModTime()}, nil) {
				return false
			}
		}
	}
	return true
}

// Delete deletes files, and folders that are then empty.
func (f *folder) Delete(ctx context.Context, names ...string) error {
	const op = "internal/storage/objects.Delete"
	for _, name := range names {
		if err := checkName(op, name); err != nil {
			return err
		}
		if err := ctx.Err(); err != nil {
			return fault.As(op, fault.Unavailable, err)
		}
		if err := f.root.Remove(name); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return f.fault(op, err)
		}
		for dir := path.Dir(name); dir != "." && f.root.Remove(dir) == nil; dir = path.Dir(dir) {
		}
	}
	return nil
}

// fault adds the folder and a Kind to an error of the file system.
func (f *folder) fault(op string, err error) error {
	var known *fault.Error
	switch {
	case err == nil:
		return nil
	case errors.As(err, &known):
		return err
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, unix.ENOTDIR):
		return fault.New(op, fault.NotFound, "%s: %v", f.path, err)
	case errors.Is(err, fs.ErrPermission):
		return fault.New(op, fault.Forbidden, "%s: %v", f.path, err)
	}
	return fault.New(op, fault.Unavailable, "%s: %v", f.path, err)
}
