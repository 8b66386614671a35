package inspect

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io/fs"
	"maps"
	"os"
	"slices"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/pb"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"
	"github.com/dgraph-io/ristretto/v2/z"
	"google.golang.org/protobuf/proto"
)

const (
	// manifestHeader is the magic text and Badger's format, 8. Each record after it begins with a length and a checksum.
	manifestHeader    = "Bdgr\x00\x00\x00\x08"
	recordHeaderBytes = 8

	blockBytes = 4 << 10 // Badger's default; a reader only sizes its buffers by it

	// maxVerifiedBytes limits the tables whose blocks are all verified, to about a second on a slow disk. Of older
	// tables only the index is, which is at the end and so shows any truncation.
	maxVerifiedBytes = 128 << 20
)

// readManifest returns the last change to each table that the manifest mentions.
func (f *folder) readManifest() (map[uint64]*pb.ManifestChange, error) {
	const name = badger.ManifestFilename
	raw, err := os.ReadFile(f.path(name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, f.damage(name, "is missing")
	}
	if err != nil {
		return nil, err
	}
	rest, hasHeader := bytes.CutPrefix(raw, []byte(manifestHeader))
	if !hasHeader {
		return nil, f.damage(name, "is truncated or corrupt")
	}

	changes := map[uint64]*pb.ManifestChange{}
	for len(rest) >= recordHeaderBytes {
		end := recordHeaderBytes + int64(binary.BigEndian.Uint32(rest))
		if end > int64(len(rest)) {
			break
		}

		var set pb.ManifestChangeSet
		record, sum := rest[recordHeaderBytes:end], binary.BigEndian.Uint32(rest[4:])
		if crc32.Checksum(record, y.CastagnoliCrcTable) != sum || proto.Unmarshal(record, &set) != nil {
			if end == int64(len(rest)) { // a power cut can store a file's size before its bytes
				break
			}
			return nil, f.damage(name, "is corrupt at byte %d", len(raw)-len(rest))
		}

		for _, change := range set.Changes {
			changes[change.Id] = change
		}
		rest = rest[end:]
	}

	if len(rest) > 0 {
		f.report.tornManifest = f.path(name)
		f.report.manifestEnd = int64(len(raw) - len(rest))
	}
	return changes, nil
}

// readTables opens the live tables, and checks that the others hold nothing of their own. It follows readMemtables.
func (f *folder) readTables() error {
	changes, err := f.readManifest()
	if err != nil {
		return err
	}

	var newestInTables uint64
	budget := int64(maxVerifiedBytes)
	for _, id := range slices.Backward(slices.Sorted(maps.Keys(changes))) {
		if changes[id].Op != pb.ManifestChange_CREATE {
			continue
		}
		name := table.IDToFilename(id)
		size, exists := f.sizes[name]
		if !exists {
			return f.damage(name, "is missing, or %s is truncated", f.path(badger.ManifestFilename))
		}

		budget -= size
		t, err := f.openTable(name, options.CompressionType(changes[id].Compression), budget >= 0)
		if err != nil {
			return err
		}
		f.tables = append(f.tables, t)
		newestInTables = max(newestInTables, t.MaxVersion())
	}
	f.newest = max(f.newest, newestInTables)

	for _, file := range f.numbered(tableSuffix) {
		if changes[file.id] != nil {
			continue
		}
		if err := f.checkUnlisted(file.name, newestInTables); err != nil {
			return err
		}
	}
	return nil
}

// checkUnlisted fails unless a crash explains a table that the manifest does not mention, because Badger will delete it.
// Badger deletes the source of a new table only once the manifest lists that table.
func (f *folder) checkUnlisted(name string, newestInTables uint64) error {
	t, err := f.openTable(name, options.None, false)
	if _, isHalfWritten := errors.AsType[*Damage](err); isHalfWritten {
		return nil
	}
	if err != nil {
		return err
	}

	isFromCompaction := t.MaxVersion() <= newestInTables
	isFromMemtable := slices.ContainsFunc(f.recent, func(e entry) bool { return e.version() == t.MaxVersion() })
	if isFromCompaction || isFromMemtable {
		return nil
	}
	return f.damage(badger.ManifestFilename, "is truncated: it does not list %s, which holds newer data", name)
}

func (f *folder) openTable(name string, compression options.CompressionType, verifyBlocks bool) (*table.Table, error) {
	if f.sizes[name] == 0 {
		return nil, f.damage(name, "is empty")
	}
	file, err := f.mapFile(name)
	if err != nil {
		return nil, err
	}

	t := parseTable(file, compression, verifyBlocks)
	if t == nil {
		return nil, f.damage(name, "is truncated or corrupt")
	}
	return t, nil
}

// parseTable returns nil for a damaged table.
func parseTable(file *z.MmapFile, compression options.CompressionType, verifyBlocks bool) *table.Table {
	defer func() { _ = recover() }() // Badger panics on most truncated tables

	t, err := table.OpenTable(file, table.Options{Compression: compression, BlockSize: blockBytes})
	if err != nil || (verifyBlocks && t.VerifyChecksum() != nil) {
		return nil
	}
	return t
}
