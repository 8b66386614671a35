package backup

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"sort"
	"sync/atomic"

	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/store"
)

// partBytes is the size from which no further block is added to a part. A block has up to 2 MiB.
const partBytes = 8 << 20

// videos copies the blocks of all videos. The first pass compares every video with the archive; the
// second one adds what has changed since.
func (r *run) videos(ctx context.Context, first bool) error {
	owners, err := r.src.Content.Owners(ctx)
	if err != nil {
		return err
	}
	ids := make(map[string]model.VideoID, len(owners))
	for _, id := range owners {
		ids[r.folderOf(r.src.Node, Video, string(id))] = id
	}
	var parts, indexes *lister
	if first {
		parts, indexes = r.listFolders(ctx, dataFolder+r.node), r.listFolders(ctx, indexFolder+r.node)
		defer parts.stop()
		defer indexes.stop()
	}
	var done atomic.Int64
	all, within := errgroup.WithContext(ctx)
	all.SetLimit(workers)
	for _, folder := range sortedKeys(ids) {
		var there *storedVideo
		if first {
			there = &storedVideo{}
			if there.parts, err = parts.take(dataFolder + folder); err == nil {
				there.indexes, err = indexes.take(indexFolder + folder)
			}
			if err != nil {
				break
			}
		}
		if within.Err() != nil {
			break
		}
		all.Go(func() error {
			if err := r.video(within, folder, ids[folder], there); err != nil {
				return err
			}
			r.report(Progress{Step: "videos", Done: done.Add(1), Total: int64(len(ids)), Bytes: r.sent.Load()})
			return nil
		})
	}
	return cmp.Or(all.Wait(), err, stopped(ctx))
}

// storedVideo is what the archive has of a video.
type storedVideo struct{ parts, indexes listing }

// isComplete reports whether nothing of a group is missing.
func (p *storedVideo) isComplete(g Group) bool { return p.indexes[g.Index] > 0 && p.parts.isExactly(g) }

// video copies the blocks of a video that the archive does not have. There is nil in the second pass.
func (r *run) video(ctx context.Context, folder string, id model.VideoID, there *storedVideo) error {
	hashes, err := r.src.Content.Hashes(ctx, id)
	if err != nil {
		return err
	}
	state := r.seal.name([]byte("state"), hashes)
	r.mu.Lock()
	before, known := r.groups[folder]
	r.mu.Unlock()
	second := known
	if !second {
		before, known = r.before[folder]
	}
	if known && before.State == state && (there == nil || there.isComplete(before)) {
		before.Title = r.src.Title(id)
		r.add(folder, before)
		return nil
	}
	w := &writer{run: r, folder: folder, group: Group{Kind: Video, Name: string(id), Title: r.src.Title(id), State: state}}
	if there != nil {
		w.there = there.parts
	}
	missing := hashes
	if known {
		var old index
		err := r.readJSON(ctx, indexFolder+folder+before.Index, &old)
		if err != nil && fault.KindOf(err) != fault.NotFound && fault.KindOf(err) != fault.Corrupt {
			return err
		}
		missing = w.reuse(old, hashes, second)
	}
	if err := w.blocks(ctx, missing); err != nil {
		return err
	}
	return w.finish(ctx)
}

// reuse keeps the parts of an earlier index that are still there and have blocks of the video, or all
// of them. It returns the hashes that are in none of them.
func (w *writer) reuse(old index, hashes []byte, all bool) []byte {
	covered := make([]bool, len(hashes)/store.HashBytes)
	for _, p := range old.Parts {
		if w.there != nil && w.there[p.Name] != p.Bytes {
			continue
		}
		used := all
		for at := 0; at+store.HashBytes <= len(p.Hashes); at += store.HashBytes {
			if i, is := find(hashes, p.Hashes[at:at+store.HashBytes]); is {
				covered[i], used = true, true
			}
		}
		if used {
			w.keep(p)
		}
	}
	var missing []byte
	for i, is := range covered {
		if !is {
			missing = append(missing, hashes[i*store.HashBytes:(i+1)*store.HashBytes]...)
		}
	}
	return missing
}

// find finds a hash in a sorted list.
func find(hashes, one []byte) (at int, is bool) {
	hash := func(i int) []byte { return hashes[i*store.HashBytes : (i+1)*store.HashBytes] }
	n := len(hashes) / store.HashBytes
	at = sort.Search(n, func(i int) bool { return bytes.Compare(hash(i), one) >= 0 })
	return at, at < n && bytes.Equal(hash(at), one)
}

// blocks sends blocks in parts. A block is its hash, the length of its data, and the data.
func (w *writer) blocks(ctx context.Context, hashes []byte) error {
	if len(hashes) == 0 {
		return nil
	}
	buf := make([]byte, 0, partBytes+2<<20+4<<10)
	body, packed := begin(buf), []byte(nil) // packed has the hashes of the blocks in body
	flush := func() error {
		if len(packed) == 0 {
			return nil
		}
		err := w.add(ctx, w.seal.name([]byte("blocks"), packed), body, packed)
		body, packed = begin(buf), nil
		return err
	}
	for at := 0; at < len(hashes); at += store.HashBytes {
		hash := hashes[at : at+store.HashBytes]
		begun := len(body)
		body = append(body, hash...)
		body = append(body, 0, 0, 0, 0)
		from := len(body)
		grown, err := w.src.Content.AppendBlock(body, hash)
		switch {
		case err == nil:
			body = grown
			binary.BigEndian.PutUint32(body[from-4:], uint32(len(body)-from))
			packed = append(packed, hash...)
		case fault.KindOf(err) == fault.NotFound: // deleted meanwhile
			body = body[:begun]
		case fault.KindOf(err) == fault.Corrupt:
			w.log.Error("a damaged block is not in the backup", zap.String("video", w.group.Name), zap.Error(err))
			body, w.group.State = body[:begun], "" // the next backup tries again
			w.group.Damaged++
		default:
			return err
		}
		if len(body) >= partBytes {
			if err := flush(); err != nil {
				return err
			}
		}
	}
	return flush()
}

// readBlocks splits a part into its blocks.
func readBlocks(part []byte) (out []store.RawBlock, err error) {
	for len(part) > 0 {
		if len(part) < store.HashBytes+4 {
			return nil, fault.New("origin/transfer/backup.readBlocks", fault.Corrupt, "a part ends within a block")
		}
		hash, rest := part[:store.HashBytes], part[store.HashBytes+4:]
		n := int(binary.BigEndian.Uint32(part[store.HashBytes:]))
		if n > len(rest) {
			return nil, fault.New("origin/transfer/backup.readBlocks", fault.Corrupt, "a part ends within a block")
		}
		out, part = append(out, store.RawBlock{Hash: hash, Data: rest[:n]}), rest[n:]
	}
	return out, nil
}
