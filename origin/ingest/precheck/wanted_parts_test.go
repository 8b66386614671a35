package precheck_test

import (
	"bytes"
	"encoding/binary"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/ingest/precheck"
)

// long is a large sparse file with some boxes.
type long struct {
	size  int64
	bytes map[int64][]byte
}

// ReadAt returns zeros for holes.
func (l long) ReadAt(p []byte, at int64) (int, error) {
	clear(p)
	n := int(min(int64(len(p)), l.size-at))
	for from, b := range l.bytes {
		if from < at+int64(n) && from+int64(len(b)) > at {
			copy(p[max(0, from-at):n], b[max(0, at-from):])
		}
	}
	if n < len(p) {
		return n, io.EOF
	}
	return n, nil
}

// film makes a file from boxes of these types and sizes. Large ones have 64-bit sizes, and a size of 0 extends to the end.
func film(end int64, boxes ...any) long {
	l := long{bytes: map[int64][]byte{}}
	for i := 0; i < len(boxes); i += 2 {
		kind, size := boxes[i].(string), int64(boxes[i+1].(int))
		h := binary.BigEndian.AppendUint32(nil, uint32(size))
		if size > 1<<32-1 {
			h = binary.BigEndian.AppendUint32(nil, 1)
		}
		h = append(h, kind...)
		if size > 1<<32-1 {
			h = binary.BigEndian.AppendUint64(h, uint64(size))
		}
		if kind == "moov" {
			h = append(h, "here it is"...)
		}
		l.bytes[l.size] = h
		l.size += size
	}
	l.size += end
	return l
}

func TestIndexIsFoundAnywhereInTheFile(t *testing.T) {
	const gb = 1 << 30
	for name, c := range map[string]struct {
		file  long
		state string
		index int64 // its offset, -1 for none
		most  int64 // limit of bytes sent
	}{
		"after 20 GB":              {film(0, "ftyp", 32, "wide", 8, "mdat", 20*gb, "moov", 9<<20), precheck.Taken, 20*gb + 40, 11 << 20},
		"at the beginning":         {film(0, "ftyp", 32, "moov", 9<<20, "mdat", 20*gb), precheck.Taken, 32, 11 << 20},
		"between two mdat boxes":   {film(0, "ftyp", 32, "mdat", 3*gb, "free", 2*gb, "moov", 100, "mdat", 5*gb), precheck.Taken, 5*gb + 32, 3 << 20},
		"none":                     {film(0, "ftyp", 32, "mdat", 20*gb), precheck.Taken, -1, 2 << 20},
		"mdat to the end":          {film(gb, "ftyp", 32, "mdat", 0), precheck.Taken, -1, 2 << 20},
		"cut off":                  {film(-gb, "ftyp", 32, "mdat", 3*gb, "moov", 1<<20), precheck.Taken, -1, 2 << 20},
		"box with an invalid size": {film(gb, "ftyp", 32, "mdat", 7), precheck.Taken, -1, 2 << 20},
		"index to the end":         {film(5<<20, "ftyp", 32, "mdat", 2*gb, "moov", 0), precheck.Taken, 2*gb + 32, 7 << 20},
		"huge index":               {film(0, "ftyp", 32, "moov", 20*gb), precheck.Unknown, -1, 2 << 20},
		"Core Audio Format":        {long{size: 9 << 20, bytes: map[int64][]byte{0: []byte("caff\x00\x01\x00\x00desc")}}, precheck.Unknown, -1, 1 << 20},
		"too many boxes":           {film(0, many(200)...), precheck.Unknown, -1, 3 << 20},
	} {
		t.Run(name, func(t *testing.T) {
			found := int64(-1)
			check := checker(t, proberFunc(func(path string) error {
				f, err := os.Open(path)
				if err != nil {
					return err
				}
				defer f.Close()
				if info, err := f.Stat(); err != nil || info.Size() != c.file.size {
					t.Errorf("%v, %v", info, err)
				}
				b := make([]byte, 18)
				if c.index >= 0 {
					if _, err := f.ReadAt(b, c.index); err == nil && bytes.HasSuffix(b, []byte("moovhere it is")) || bytes.Contains(b, []byte("moov")) {
						found = c.index
					}
				}
				return nil
			}))
			a, sent, err := ask(t, check, c.file, c.file.size)
			if err != nil || a.State != c.state || found != c.index || sent > c.most {
				t.Errorf("%+v, %v; index at %d, want %d; %d bytes", a, err, found, c.index, sent)
			}
		})
	}
}

func many(n int) (boxes []any) {
	boxes = append(boxes, "ftyp", 32)
	for range n {
		boxes = append(boxes, "free", 8)
	}
	return append(boxes, "moov", 1000)
}

func TestChecksAreLimitedAndLeaveNothingBehind(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "checks")
	if err := os.MkdirAll(filepath.Join(dir, "of a crash"), 0o700); err != nil {
		t.Fatal(err)
	}
	var c *precheck.Checker
	inner := 0
	c, err := precheck.New(precheck.Config{Dir: dir, AtOnce: 1}, proberFunc(func(string) error {
		inner++
		_, err := c.Check(t.Context(), 5, nil) // while this check is running
		if fault.KindOf(err) != fault.TooMany {
			t.Errorf("a second check: %v", err)
		}
		return fault.New("test", fault.Unavailable, "the sandbox does not work")
	}))
	if err != nil {
		t.Fatal(err)
	}
	small := bytes.NewReader([]byte("film!"))
	if a, _, err := ask(t, c, small, 5); err != nil || a.State != precheck.Unknown || inner != 1 {
		t.Errorf("%+v, %v", a, err)
	}
	endless := func() (int64, io.Reader, error) { return 0, zeros{}, nil }
	if _, err := c.Check(t.Context(), 1<<40, endless); fault.KindOf(err) != fault.TooLarge {
		t.Errorf("endless part: %v", err)
	}
	left, err := os.ReadDir(dir)
	if err != nil || len(left) > 0 {
		t.Errorf("left: %v, %v", left, err)
	}
}

type zeros struct{}

func (zeros) Read(p []byte) (int, error) { clear(p); return len(p), nil }

// For any beginning of a file, the requested parts must lie within the file, and each request must ask for more than the previous one.
func FuzzBoxes(f *testing.F) {
	f.Add([]byte("\x00\x00\x00\x10ftypisom\x00\x00\x00\x00\x00\x00\x00\x01mdat\x00\x00\x00\x01\x00\x00\x00\x00"), int64(20<<30))
	f.Add([]byte("\x00\x00\x00\x08free\x00\x00\x00\x00moov"), int64(1<<20))
	f.Add([]byte("\x00\x00\x00\x01wide\xff\xff\xff\xff\xff\xff\xff\xff"), int64(1<<40))
	f.Add([]byte("\x1aE\xdf\xa3"), int64(9<<20))
	c, err := precheck.New(precheck.Config{Dir: filepath.Join(f.TempDir(), "checks")}, proberFunc(func(string) error { return nil }))
	if err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, head []byte, size int64) {
		if size < int64(len(head)) || size > 1<<42 {
			return
		}
		file := long{size: size, bytes: map[int64][]byte{0: head}}
		var a precheck.Answer
		for before := int64(-1); ; {
			want, sent := a.Want, int64(0)
			a, err = c.Check(t.Context(), size, func() (int64, io.Reader, error) {
				if len(want) == 0 {
					return 0, nil, io.EOF
				}
				r := want[0]
				want, sent = want[1:], sent+r.Length
				if r.Offset < 0 || r.Length <= 0 || r.Offset+r.Length > size {
					t.Fatalf("asked for %+v of %d bytes", r, size)
				}
				return r.Offset, io.NewSectionReader(file, r.Offset, r.Length), nil
			})
			if err != nil && size > 0 {
				t.Fatal(err)
			}
			if a.State != precheck.More {
				return
			}
			if sent <= before {
				t.Fatalf("asked for only %d bytes again", sent)
			}
			before = sent
		}
	})
}
