package upload

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
)

// With Config.Copies, uploads are also objects, so that another origin can go on with them: the record
// `uploads/<id>/record`, and the bytes from an offset on `uploads/<id>/from-<offset>`. Bytes count as
// received once they are there. The copies are the truth: when the server starts, it forgets its folder and
// reads them.
const (
	copiesPrefix = "uploads/"
	recordObject = "record"
	partPrefix   = "from-"
	// copyTimeout bounds a request to store up to syncEvery bytes, or to delete them.
	copyTimeout = 2 * time.Minute
	// maxRecord limits the size of a record: metadata has at most 8 KiB.
	maxRecord = 64 << 10
	// recordsAtOnce is how many records a new leader reads at the same time, while edges wait for it.
	recordsAtOnce = 16
	// fetchesAtOnce is how many uploads are fetched at the same time.
	fetchesAtOnce = 4
	// fetchAgain is the pause after a failure.
	fetchAgain = 2 * time.Second
)

// copies keeps uploads as objects. A nil *copies does nothing.
type copies struct{ objects objects.Store }

func recordName(id string) string { return copiesPrefix + id + "/" + recordObject }

func partName(id string, from int64) string {
	return fmt.Sprintf("%s%s/%s%015d", copiesPrefix, id, partPrefix, from) // sorts like the number
}

func (c *copies) putRecord(id string, raw []byte) error {
	if c == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), copyTimeout)
	defer cancel()
	return c.objects.Put(ctx, recordName(id), bytes.NewReader(raw), int64(len(raw)), nil)
}

// advance stores the bytes of f between two offsets.
func (c *copies) advance(f io.ReaderAt, id string, from, to int64) error {
	if c == nil || from == to {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), copyTimeout)
	defer cancel()
	return c.objects.Put(ctx, partName(id, from), io.NewSectionReader(f, from, to-from), to-from, nil)
}

// cut deletes the bytes after an offset.
func (c *copies) cut(id string, offset int64) error {
	if c == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), copyTimeout)
	defer cancel()
	return c.remove(ctx, id, func(p part) bool { return p.from >= offset })
}

// forget deletes an upload, its record first, or only its bytes.
func (c *copies) forget(id string, record bool) error {
	if c == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), copyTimeout)
	defer cancel()
	if record {
		if err := c.objects.Delete(ctx, recordName(id)); err != nil {
			return err
		}
	}
	return c.remove(ctx, id, func(part) bool { return true })
}

func (c *copies) remove(ctx context.Context, id string, which func(part) bool) error {
	var names []string
	for o, err := range c.objects.List(ctx, copiesPrefix+id+"/"+partPrefix, "") {
		if err != nil {
			return err
		}
		if p, ok := parsePart(o); ok && which(p) {
			names = append(names, o.Name)
		}
	}
	return c.objects.Delete(ctx, names...)
}

// part is an object with the bytes of an upload from an offset on.
type part struct{ from, size int64 }

func parsePart(o objects.Object) (part, bool) {
	_, digits, ok := strings.Cut(o.Name, "/"+partPrefix)
	from, err := strconv.ParseInt(digits, 10, 64)
	return part{from, o.Size}, ok && err == nil
}

// storedUpload is an upload among the copies.
type storedUpload struct {
	record  bool
	parts   []part // by offset
	touched time.Time
}

// offset returns how many bytes there are without a gap.
func (f *storedUpload) offset() (n int64) {
	for _, p := range f.parts {
		if p.from > n {
			break
		}
		n = max(n, p.from+p.size)
	}
	return n
}

// list returns all uploads by their id.
func (c *copies) list(ctx context.Context) (map[string]*storedUpload, error) {
	all := map[string]*storedUpload{}
	for o, err := range c.objects.List(ctx, copiesPrefix, "") {
		if err != nil {
			return nil, err
		}
		id, name, _ := strings.Cut(strings.TrimPrefix(o.Name, copiesPrefix), "/")
		if all[id] == nil {
			all[id] = &storedUpload{}
		}
		f := all[id]
		if p, ok := parsePart(o); ok {
			f.parts = append(f.parts, p)
		} else if name == recordObject {
			f.record = true
		}
		if o.Modified.After(f.touched) {
			f.touched = o.Modified
		}
	}
	return all, nil
}

// restore empties the folder and makes the files of all copies, without their bytes: fetch gets them.
func (s *Server) restore(ctx context.Context) error {
	entries, err := os.ReadDir(s.disk.dir)
	if err != nil {
		return err
	}
	for _, e := range entries {
		if err := s.disk.root.RemoveAll(e.Name()); err != nil {
			return err
		}
	}
	all, err := s.disk.copies.list(ctx)
	if err != nil {
		return err
	}
	reads, ctx := errgroup.WithContext(ctx)
	reads.SetLimit(recordsAtOnce)
	for id, f := range all {
		reads.Go(func() error {
			if !f.record { // left from a crash
				return s.disk.copies.forget(id, false)
			}
			u, err := s.restoreOne(ctx, id, f)
			if fault.KindOf(err) == fault.Unavailable { // clients would be told that their uploads are gone
				return err
			}
			if err != nil {
				s.cfg.Log.Error("upload not resumed", zap.String("upload", id), zap.Error(err))
				return nil
			}
			s.mu.Lock()
			defer s.mu.Unlock()
			s.uploads[id] = u
			s.metrics.pending.Add(float64(u.rec.Size - u.offset.Load()))
			return nil
		})
	}
	return reads.Wait()
}

func (s *Server) restoreOne(ctx context.Context, id string, f *storedUpload) (*upload, error) {
	raw, err := objects.ReadAll(ctx, s.disk.copies.objects, recordName(id), maxRecord)
	if err != nil {
		return nil, err
	}
	r, err := parseRecord(id, raw)
	if err != nil {
		return nil, err
	}
	u := &upload{lock: newLock(), rec: r}
	u.created.Store(true)
	u.touched.Store(f.touched.UnixNano())
	if r.Outcome != nil {
		u.offset.Store(r.Size)
		return u, s.disk.writeLocal(r.ID+recordSuffix, raw)
	}
	u.offset.Store(min(f.offset(), r.Size))
	if u.offset.Load() > 0 {
		u.missing, u.fetched = f.parts, make(chan struct{})
	}
	if err := s.disk.root.Mkdir(id, 0o700); err != nil {
		return nil, err
	}
	file, err := s.disk.root.OpenFile(filepath.Join(id, r.File), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, err
	}
	err = errors.Join(file.Truncate(u.offset.Load()), file.Close())
	return u, errors.Join(err, s.disk.writeLocal(r.ID+recordSuffix, raw))
}

// fetch gets the bytes that other origins received, until ctx ends or all are there.
func (s *Server) fetch(ctx context.Context) {
	var all sync.WaitGroup
	places := make(chan struct{}, fetchesAtOnce)
	for _, u := range s.all() {
		if u.whole() {
			continue
		}
		all.Go(func() {
			for ctx.Err() == nil {
				places <- struct{}{}
				err := s.fetchOne(ctx, u)
				<-places
				if err == nil {
					return
				}
				s.cfg.Log.Warn("upload not fetched yet", zap.String("upload", u.rec.ID), zap.Error(err))
				select {
				case <-time.After(fetchAgain):
				case <-ctx.Done():
				}
			}
		})
	}
	all.Wait()
}

func (s *Server) fetchOne(ctx context.Context, u *upload) error {
	f, err := s.disk.open(u.rec)
	if errors.Is(err, os.ErrNotExist) {
		close(u.fetched) // deleted meanwhile
		return nil
	}
	if err != nil {
		return err
	}
	defer f.Close()
	for _, p := range u.missing {
		if p.from >= u.offset.Load() {
			break
		}
		r, err := s.disk.copies.objects.Get(ctx, partName(u.rec.ID, p.from), 0, -1)
		if err != nil {
			return err
		}
		_, err = io.Copy(io.NewOffsetWriter(f, p.from), r)
		if err = errors.Join(err, r.Close()); err != nil {
			return err
		}
	}
	close(u.fetched)
	return nil
}

// errFetching says that an upload cannot be read yet.
func errFetching(id string) error {
	return fault.New("origin/ingest/upload.fetch", fault.Unavailable, "the upload %s was received by another origin and is being fetched", id)
}
