package backup

import (
	"bytes"
	"context"
	"encoding/binary"
	"hash/fnv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// A part of rows ends after minRows bytes at a row whose key has a certain hash, or after maxRows
// bytes. So a changed row changes only its part and the next one.
const (
	minRows = 1 << 20
	maxRows = 8 << 20
	// cutMask matches one row in 4,096.
	cutMask = 1<<12 - 1
)

// database copies the rows of a database.
func (r *run) database(ctx context.Context, db Database) error {
	folder := r.folderOf(r.src.Node, Rows, db.Name)
	there, err := r.list(ctx, folder)
	if err != nil {
		return err
	}
	w := &writer{run: r, folder: folder, there: there, group: Group{Kind: Rows, Name: db.Name}}
	body, packed := begin(nil), []byte(nil)
	flush := func() error {
		packed = w.seal.pack(body, packed)
		body = begin(body)
		r.report(Progress{Step: db.Name, Done: w.group.Bytes, Bytes: r.sent.Load()})
		return w.add(ctx, w.seal.name([]byte("rows"), packed[headBytes:]), packed, nil)
	}
	err = db.DB.Export(db.Skip, func(row kv.StoredRow) error {
		body = appendRow(body, row)
		if len(body) >= maxRows || len(body) >= minRows && cutsAfter(row.Key) {
			return flush()
		}
		return stopped(ctx)
	})
	if err == nil && len(body) > headBytes {
		err = flush()
	}
	if err != nil {
		return err
	}
	return w.finish(ctx)
}

// list returns the parts of a group that exist.
func (r *run) list(ctx context.Context, folder string) (listing, error) {
	l := r.listFolders(ctx, dataFolder+folder)
	defer l.stop()
	return l.take(dataFolder + folder)
}

func cutsAfter(key []byte) bool {
	h := fnv.New32a()
	_, _ = h.Write(key) // never fails
	return h.Sum32()&cutMask == 0
}

// appendRow writes a row: its format, when it expires in seconds since 1970 or 0, key and value.
func appendRow(b []byte, r kv.StoredRow) []byte {
	var expires uint64
	if !r.Expires.IsZero() {
		expires = uint64(r.Expires.Unix())
	}
	b = append(b, r.Format)
	b = binary.AppendUvarint(b, expires)
	b = binary.AppendUvarint(b, uint64(len(r.Key)))
	b = append(b, r.Key...)
	b = binary.AppendUvarint(b, uint64(len(r.Value)))
	return append(b, r.Value...)
}

// readRows splits a part into its rows, which share its memory.
func readRows(part []byte) (out []kv.StoredRow, err error) {
	rest := bytes.NewBuffer(part)
	field := func() []byte {
		n, rerr := binary.ReadUvarint(rest)
		if rerr != nil || n > uint64(rest.Len()) {
			err = fault.New("origin/transfer/backup.readRows", fault.Corrupt, "a part ends within a row")
			return nil
		}
		return rest.Next(int(n))
	}
	for rest.Len() > 0 && err == nil {
		var r kv.StoredRow
		r.Format, _ = rest.ReadByte() // there is one
		expires, rerr := binary.ReadUvarint(rest)
		if rerr != nil {
			return nil, fault.New("origin/transfer/backup.readRows", fault.Corrupt, "a part ends within a row")
		}
		if expires != 0 {
			r.Expires = time.Unix(int64(expires), 0)
		}
		r.Key, r.Value = field(), field()
		out = append(out, r)
	}
	return out, err
}
