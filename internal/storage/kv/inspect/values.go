package inspect

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"
)

// pointer is where a large value is stored.
type pointer struct {
	log uint64
	end int64
}

// pointer decodes the entry's value, which is a Go struct as it is in memory: log, length and offset.
func (e entry) pointer() pointer {
	field := func(i int) uint32 { return binary.NativeEndian.Uint32(e.Value[4*i:]) }
	return pointer{log: uint64(field(0)), end: int64(field(1)) + int64(field(2))}
}

// logEnds has, for each value log, the offset up to which Badger will keep it.
type logEnds map[uint64]int64

// lacks reports whether an entry points to a value that is not there.
func (l logEnds) lacks(e entry) bool {
	if e.Meta&inValueLog == 0 {
		return false
	}
	p := e.pointer()
	return p.end > l[p.log]
}

// checkValueLogs checks that the value of every live row exists. Garbage collection deletes value logs while tables still
// point into them, so a dangling pointer is damage only if nothing has superseded it.
func (f *folder) checkValueLogs() error {
	ends, err := f.measureValueLogs()
	if err != nil {
		return err
	}

	lost := f.dangling(ends)
	if len(lost) > 0 {
		lost = f.withoutSuperseded(lost, ends)
	}
	if len(lost) == 0 {
		return nil
	}

	p := lost[0].pointer()
	name := fmt.Sprintf("%06d%s", p.log, valueLogSuffix)
	if _, exists := f.sizes[name]; !exists {
		return f.damage(name, "is missing")
	}
	return f.damage(name, "is truncated or corrupt: it has %d valid bytes, want at least %d", ends[p.log], p.end)
}

func (f *folder) measureValueLogs() (logEnds, error) {
	ends := logEnds{}
	isNewest := true
	for _, file := range slices.Backward(f.numbered(valueLogSuffix)) {
		log, err := f.openLog(file.name)
		if err != nil {
			return nil, err
		}

		ends[file.id] = int64(len(log))
		if isNewest && log != nil { // Badger cuts this one off at its first bad entry
			ends[file.id] = int64(replay(log, func(entry) {}))
			isNewest = false
		}
	}
	return ends, nil
}

// dangling returns the unexpired entries whose values are not there, sorted by key.
func (f *folder) dangling(ends logEnds) (found []entry) {
	now := uint64(time.Now().Unix())
	check := func(e entry) {
		if ends.lacks(e) && (e.ExpiresAt == 0 || e.ExpiresAt > now) {
			e.key = bytes.Clone(e.key) // an iterator reuses it
			found = append(found, e)
		}
	}

	for _, e := range f.recent {
		check(e)
	}
	for _, t := range f.tables {
		// OnDiskSize counts the values in value logs, but not the table's footer. So most tables need no scan.
		if int64(t.OnDiskSize()) < t.Size() && t.Size()-int64(t.OnDiskSize()) < maxFooterBytes {
			continue
		}

		rows := f.iterate(t)
		for rows.Rewind(); rows.Valid(); rows.Next() {
			check(entry{rows.Key(), rows.Value()})
		}
	}

	slices.SortFunc(found, func(a, b entry) int { return y.CompareKeys(a.key, b.key) })
	return found
}

// maxFooterBytes bounds the end of a table: two lengths and a checksum.
const maxFooterBytes = 32

// withoutSuperseded drops the entries whose row has a newer version, or whose value garbage collection has moved. A moved
// value keeps its version.
func (f *folder) withoutSuperseded(lost []entry, ends logEnds) []entry {
	// from returns the index of the first lost entry that is not before the row of a key.
	from := func(key []byte) int {
		i, _ := slices.BinarySearchFunc(lost, y.ParseKey(key), func(e entry, row []byte) int {
			return bytes.Compare(y.ParseKey(e.key), row)
		})
		return i
	}

	isSuperseded := make([]bool, len(lost))
	compare := func(i int, other entry) {
		isMoved := other.version() == lost[i].version() && !ends.lacks(other)
		if y.SameKey(other.key, lost[i].key) && (other.version() > lost[i].version() || isMoved) {
			isSuperseded[i] = true
		}
	}

	for _, e := range f.recent {
		for i := from(e.key); i < len(lost) && y.SameKey(e.key, lost[i].key); i++ {
			compare(i, e)
		}
	}
	for _, t := range f.tables {
		rows := f.iterate(t)
		for i := from(t.Smallest()); i < len(lost) && bytes.Compare(y.ParseKey(lost[i].key), y.ParseKey(t.Biggest())) <= 0; i++ {
			rows.Seek(y.KeyWithTs(y.ParseKey(lost[i].key), math.MaxUint64)) // the newest version comes first
			if rows.Valid() {
				compare(i, entry{rows.Key(), rows.Value()})
			}
		}
	}

	var live []entry
	for i, e := range lost {
		if !isSuperseded[i] {
			live = append(live, e)
		}
	}
	return live
}

// iterate returns an iterator that needs no Close: that would only count references, at the last of which Badger deletes
// the table.
func (f *folder) iterate(t *table.Table) *table.Iterator {
	f.reading = table.IDToFilename(t.ID())
	return t.NewIterator(table.NOCACHE)
}
