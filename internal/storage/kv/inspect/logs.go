package inspect

import (
	"encoding/binary"
	"hash/crc32"

	"github.com/dgraph-io/badger/v4/y"
)

// Memtables and value logs have one format: a header, and entries with checksums.
const (
	// logHeaderBytes are the id of an encryption key, which is 0 without one, and an IV.
	logHeaderBytes = 20
	versionBytes   = 8 // at the end of each key
)

// Flags of an entry.
const (
	inValueLog    = 1 << 1 // its value is a pointer
	inTransaction = 1 << 6
	commit        = 1 << 7 // it ends a transaction
)

// entry is one version of a row.
type entry struct {
	key []byte
	y.ValueStruct
}

func (e entry) version() uint64 { return y.ParseTs(e.key) }

// readMemtables collects the entries that Badger would replay.
func (f *folder) readMemtables() error {
	for _, file := range f.numbered(memtableSuffix) {
		log, err := f.openLog(file.name)
		if err != nil {
			return err
		}

		replay(log, func(e entry) {
			f.recent = append(f.recent, e)
			f.newest = max(f.newest, e.version())
		})
	}
	return nil
}

// openLog returns the bytes of a log, or nil if it is too short for an entry. Badger truncates a log before it deletes it,
// and creates one before it sizes it, so a crash can leave it empty.
func (f *folder) openLog(name string) ([]byte, error) {
	if f.sizes[name] < logHeaderBytes {
		f.report.emptyLogs = append(f.report.emptyLogs, f.path(name))
		return nil, nil
	}

	file, err := f.mapFile(name)
	if err != nil {
		return nil, err
	}
	if binary.BigEndian.Uint64(file.Data) != 0 {
		return nil, f.damage(name, "has a corrupt header")
	}
	return file.Data, nil
}

// replay visits a log's entries up to the first bad one, without those of an unfinished transaction. It returns the
// offset after the last one visited.
func replay(log []byte, visit func(entry)) (end int) {
	var pending []entry
	for at := logHeaderBytes; at < len(log); {
		e, size := parseEntry(log[at:])
		if size == 0 {
			break
		}
		at += size

		if e.Meta&commit == 0 {
			pending = append(pending, e)
		}
		if e.Meta&inTransaction != 0 {
			continue
		}

		for _, e := range pending {
			visit(e)
		}
		pending = pending[:0]
		end = at
	}
	return end
}

// parseEntry returns the entry at the start of b and its size, which is 0 if there is no valid one.
func parseEntry(b []byte) (entry, int) {
	at := 2 // the flags, and the row's format
	var header [3]uint64
	for i := range header {
		value, size := binary.Uvarint(b[min(at, len(b)):])
		if size <= 0 {
			return entry{}, 0
		}
		header[i] = value
		at += size
	}

	keyBytes, valueBytes, expires := header[0], header[1], header[2]
	left := uint64(len(b) - at)
	if keyBytes < versionBytes || keyBytes > left || valueBytes > left || keyBytes+valueBytes+crc32.Size > left {
		return entry{}, 0
	}

	keyEnd := at + int(keyBytes)
	end := keyEnd + int(valueBytes)
	if crc32.Checksum(b[:end], y.CastagnoliCrcTable) != binary.BigEndian.Uint32(b[end:]) {
		return entry{}, 0
	}
	return entry{b[at:keyEnd], y.ValueStruct{Meta: b[0], ExpiresAt: expires, Value: b[keyEnd:end]}}, end + crc32.Size
}
