package store

import (
	"context"
	"errors"
	"io"

	unixfs "github.com/ipfs/boxo/ipld/unixfs"
	uio "github.com/ipfs/boxo/ipld/unixfs/io"
	"github.com/ipfs/go-cid"
	"github.com/ipld/go-car/v2"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxImportBlocks is the limit of blocks in a CAR: 512 GiB in full leaves. Their CIDs need some 100 MB of
	// memory while it is read.
	maxImportBlocks = 1 << 19
	// maxBlockBytes is the largest block that IPFS software accepts.
	maxBlockBytes = 2 << 20
	// maxHeaderBytes is the limit for the header. With one root it is much smaller.
	maxHeaderBytes = 4 << 10
	// maxBlobBytes is the largest blob, the same limit as on edges.
	maxBlobBytes = 64 << 20
	// maxCIDBytes is the limit for the part of a section before the block.
	maxCIDBytes = 128
)

// ArchiveImport is a CAR that was read into the store for one owner. Its manifest is not verified until Accept.
type ArchiveImport struct {
	store *Store
	owner model.VideoID
	here  map[cid.Cid]int64  // the CAR's blocks and their sizes
	names map[string]cid.Cid // files and folders of the root folder
	tree  []cid.Cid          // set by Accept
	known int                // how many of the blocks the store already had
}

// Blocks returns the number of blocks in the CAR, and how many of them the store already had.
func (i *ArchiveImport) Blocks() (all, known int) { return len(i.here), i.known }

// ImportArchive reads a CAR with one root. It checks every block against its CID, and that the CAR has exactly the blocks below
// the root. All blocks belong to owner until Drop, also after a failure.
func (s *Store) ImportArchive(ctx context.Context, owner model.VideoID, r io.Reader) (*ArchiveImport, error) {
	const op = "origin/store.ImportArchive"
	if err := checkOwner(op, owner); err != nil {
		return nil, err
	}
	in, err := car.NewBlockReader(r, car.MaxAllowedHeaderSize(maxHeaderBytes), car.MaxAllowedSectionSize(maxBlockBytes+maxCIDBytes))
	if err != nil {
		return nil, fault.New(op, kindOfRead(err), "not a CAR: %w", err)
	}
	if len(in.Roots) != 1 || in.Version != 1 {
		return nil, fault.New(op, fault.Invalid, "CAR version %d with %d roots, want version 1 with one root", in.Version, len(in.Roots))
	}
	i := &ArchiveImport{store: s, owner: owner, here: map[cid.Cid]int64{}}
	to := &adapter{store: s, owner: owner}
	for {
		b, err := in.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, fault.New(op, kindOfRead(err), "block %d: %w", len(i.here), err)
		}
		if err := ours(b.Cid()); err != nil {
			return nil, fault.Wrap(op, err)
		}
		if len(i.here) >= maxImportBlocks {
			return nil, fault.New(op, fault.TooLarge, "the CAR has more than %d blocks", maxImportBlocks)
		}
		there, err := to.put(ctx, b)
		if err != nil {
			return nil, fault.Wrap(op, err)
		}
		if _, again := i.here[b.Cid()]; there && !again {
			i.known++
		}
		i.here[b.Cid()] = int64(len(b.RawData()))
	}
	return i, fault.Wrap(op, i.whole(ctx, in.Roots[0]))
}

// kindOfRead keeps the Kind of an error from the reader, such as TooLarge. Any other error is due to the CAR.
func kindOfRead(err error) fault.Kind {
	if k := fault.KindOf(err); k != fault.Internal {
		return k
	}
	return fault.Invalid
}

// whole checks that the CAR has exactly the blocks that its root leads to.
func (i *ArchiveImport) whole(ctx context.Context, root cid.Cid) error {
	const op = "origin/store.whole"
	all, err := walk(ctx, root, i.block)
	if err != nil {
		return err
	}
	for _, f := range all {
		size, there := i.here[f.id]
		if !there {
			return fault.New(op, fault.Invalid, "the CAR is incomplete: block %s is missing", f.id)
		}
		if f.id.Type() == cid.Raw && size != f.size && f.id != root {
			return fault.New(op, fault.Invalid, "block %s is %d bytes, its link says %d", f.id, size, f.size)
		}
	}
	if len(all) != len(i.here) {
		return fault.New(op, fault.Invalid, "the CAR has %d blocks that are not reachable from its root", len(i.here)-len(all))
	}
	data, err := i.block(ctx, root)
	if err != nil {
		return err
	}
	if root.Type() != cid.DagProtobuf {
		return fault.New(op, fault.Invalid, "the root is not a folder")
	}
	n, err := node(root, data)
	if err != nil {
		return err
	}
	if fs, err := unixfs.FSNodeFromBytes(n.Data()); err != nil || fs.Type() != unixfs.TDirectory {
		return fault.New(op, fault.Invalid, "the root is not a folder")
	}
	i.names = map[string]cid.Cid{}
	for _, l := range n.Links() {
		i.names[l.Name] = l.Cid
	}
	return nil
}

// block returns a block of the CAR. Other blocks of the store are not available to it.
func (i *ArchiveImport) block(ctx context.Context, c cid.Cid) ([]byte, error) {
	if _, there := i.here[c]; !there {
		return nil, fault.New("origin/store.ImportArchive", fault.Invalid, "the CAR is incomplete: block %s is missing", c)
	}
	b, err := i.store.reads.Get(ctx, c)
	if err != nil {
		return nil, fromIPLD("origin/store.ImportArchive", err)
	}
	return b.RawData(), nil
}

// File returns a file of the root folder, nil if there is none of this name.
func (i *ArchiveImport) File(ctx context.Context, name string, limitBytes int64) ([]byte, error) {
	const op = "origin/store.File"
	c, there := i.names[name]
	if !there {
		return nil, nil
	}
	dag := i.store.dag(i.owner)
	n, err := dag.Get(ctx, c)
	if err != nil {
		return nil, fromIPLD(op, err)
	}
	r, err := uio.NewDagReader(ctx, n, dag)
	if err != nil {
		return nil, fault.New(op, fault.Invalid, "%s: %w", name, err)
	}
	defer r.Close()
	b, err := io.ReadAll(io.LimitReader(r, limitBytes+1))
	switch {
	case err != nil:
		return nil, fault.New(op, fault.Invalid, "%s: %w", name, err)
	case int64(len(b)) > limitBytes:
		return nil, fault.New(op, fault.TooLarge, "%s is larger than %d bytes", name, limitBytes)
	}
	return b, nil
}

// Accept checks that the content folder has exactly these entries, and that each blob is as described.
func (i *ArchiveImport) Accept(ctx context.Context, entries []Entry) (root string, err error) {
	const op = "origin/store.Accept"
	for _, e := range entries {
		if err := i.checkBlob(ctx, e.Blob); err != nil {
			return "", fault.Wrap(op, fault.New(e.Path, fault.KindOf(err), "%w", err))
		}
	}
	if root, err = i.store.PutTree(ctx, i.owner, entries); err != nil {
		return "", fault.Wrap(op, err)
	}
	content, there := i.names[ContentName]
	if !there || content.String() != root {
		return "", fault.New(op, fault.Invalid, "the content does not match the manifest: its root is %s, the manifest's %s", content, root)
	}
	all, err := walk(ctx, content, i.block)
	if err != nil {
		return "", fault.Wrap(op, err)
	}
	for _, f := range all {
		i.tree = append(i.tree, f.id)
	}
	return root, nil
}

// checkBlob compares a blob of the manifest with the blocks.
func (i *ArchiveImport) checkBlob(ctx context.Context, b model.Blob) error {
	const op = "origin/store.checkBlob"
	c, err := parse(op, b.CID)
	if err != nil {
		return err
	}
	size, there := i.here[c]
	switch {
	case !there:
		return fault.New(op, fault.Invalid, "block %s is missing in the CAR", c)
	case b.Size < 0 || b.Size > maxBlobBytes:
		return fault.New(op, fault.Invalid, "blob of %d bytes, limit %d", b.Size, maxBlobBytes)
	case c.Type() == cid.Raw && (len(b.Leaves) > 0 || size != b.Size):
		return fault.New(op, fault.Invalid, "block %s is %d bytes, the manifest says %d in %d leaves", c, size, b.Size, len(b.Leaves))
	case c.Type() == cid.Raw:
		return nil
	}
	data, err := i.block(ctx, c)
	if err != nil {
		return err
	}
	n, err := node(c, data)
	if err != nil {
		return err
	}
	fs, err := unixfs.FSNodeFromBytes(n.Data())
	if err != nil || fs.Type() != unixfs.TFile || len(fs.Data()) > 0 || fs.FileSize() != uint64(b.Size) ||
		len(n.Links()) != len(b.Leaves) || fs.NumChildren() != len(b.Leaves) {
		return fault.New(op, fault.Invalid, "%s is not a file of %d bytes in %d leaves", c, b.Size, len(b.Leaves))
	}
	var sum int64
	for k, l := range n.Links() {
		leaf := b.Leaves[k]
		sum += leaf.Size
		if l.Cid.Type() != cid.Raw || l.Cid.String() != leaf.CID || i.here[l.Cid] != leaf.Size || fs.BlockSize(k) != uint64(leaf.Size) {
			return fault.New(op, fault.Invalid, "leaf %d of %s does not match the manifest", k, c)
		}
	}
	if sum != b.Size {
		return fault.New(op, fault.Invalid, "the leaves of %s are %d bytes, the manifest says %d", c, sum, b.Size)
	}
	return nil
}

// AddHolder makes a video a holder of the accepted content, besides the import's owner. It may be repeated.
func (i *ArchiveImport) AddHolder(ctx context.Context, to model.VideoID) error {
	const op = "origin/store.AddHolder"
	if err := checkOwner(op, to); err != nil {
		return err
	}
	for from := 0; from < len(i.tree); from += dropBatch {
		if err := ctx.Err(); err != nil {
			return fault.As(op, fault.Unavailable, err)
		}
		var b Batch
		for _, c := range i.tree[from:min(from+dropBatch, len(i.tree))] {
			b.Put = append(b.Put, Pair{Key: heldKey(to, c.Hash())}, Pair{Key: holderKey(c.Hash(), to)})
		}
		if err := i.hold(b); err != nil {
			return fault.Wrap(op, err)
		}
	}
	return nil
}

// hold writes new holders of blocks that the import's owner holds.
func (i *ArchiveImport) hold(b Batch) error {
	i.store.mu.RLock()
	defer i.store.mu.RUnlock()
	return i.store.backend.Write(b)
}
