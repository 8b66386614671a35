package store

import (
	"bytes"
	"context"
	"encoding/binary"
	"io"

	chunk "github.com/ipfs/boxo/chunker"
	"github.com/ipfs/boxo/ipld/merkledag"
	"github.com/ipfs/boxo/ipld/unixfs/importer/balanced"
	"github.com/ipfs/boxo/ipld/unixfs/importer/helpers"
	unixfs "github.com/ipfs/boxo/ipld/unixfs/io"
	"github.com/ipfs/go-cid"
	ipld "github.com/ipfs/go-ipld-format"
	"github.com/ipld/go-car/v2"
	"github.com/ipld/go-car/v2/storage"

	"github.com/streamgate/streamgate/internal/fault"
)

// ContentName is the name of a video's folder in the root folder of an archive.
const ContentName = "content"

// Archive is a CAR (version 1) of a folder: a video's content and some files of the archive's own. It is generated while
// it is read (Reader). Archives with the same root have the same bytes, so a download can be resumed later. If the order
// of the blocks ever changes, clients must be kept from joining old and new parts.
type Archive struct {
	Root string // CID of the folder
	Size int64  // of the CAR, bytes

	store  *Store
	root   cid.Cid
	own    map[cid.Cid][]byte // blocks that are not in the store
	header []byte
	list   []section
}

// section is a block's place in a CAR.
type section struct {
	visitedBlock
	at int64 // its offset in the CAR
}

// head is the part before the block's data: the length of the rest and the CID.
func (s section) head() []byte {
	return append(binary.AppendUvarint(nil, uint64(int64(s.id.ByteLen())+s.size)), s.id.Bytes()...)
}

// Archive prepares a CAR of a folder and of some files by name. It does not read raw blocks.
func (s *Store) Archive(ctx context.Context, tree string, files map[string][]byte) (*Archive, error) {
	const op = "origin/store.Archive"
	content, err := parse(op, tree)
	if err != nil {
		return nil, err
	}
	a := &Archive{store: s, own: map[cid.Cid][]byte{}}
	if a.root, err = a.folder(ctx, content, files); err != nil {
		return nil, fault.Wrap(op, err)
	}
	a.Root = a.root.String()
	blocks, err := walk(ctx, a.root, a.block)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	var header bytes.Buffer
	if _, err := storage.NewWritable(writerOnly{&header}, []cid.Cid{a.root}, car.WriteAsCarV1(true)); err != nil {
		return nil, fault.Wrap(op, err)
	}
	a.header, a.Size = header.Bytes(), int64(header.Len())
	for _, b := range blocks {
		s := section{b, a.Size}
		a.list = append(a.list, s)
		a.Size += int64(len(s.head())) + s.size
	}
	return a, nil
}

// folder makes the root folder and the blocks of the archive's own files.
func (a *Archive) folder(ctx context.Context, content cid.Cid, files map[string][]byte) (cid.Cid, error) {
	dag := nodeCollector{own: a.own}
	dir, err := unixfs.NewDirectory(dag, unixfs.WithCidBuilder(builder()))
	if err != nil {
		return cid.Undef, err
	}
	raw, err := merkledag.NewRawNodeWPrefix(nil, builder())
	if err != nil {
		return cid.Undef, err
	}
	if err := dir.AddChild(ctx, ContentName, linked{RawNode: raw, id: content}); err != nil {
		return cid.Undef, err
	}
	for _, name := range sorted(files) {
		params := helpers.DagBuilderParams{Maxlinks: width, RawLeaves: true, CidBuilder: builder(), Dagserv: dag}
		h, err := params.New(chunk.NewSizeSplitter(bytes.NewReader(files[name]), LeafBytes))
		if err != nil {
			return cid.Undef, err
		}
		n, err := balanced.Layout(h)
		if err != nil {
			return cid.Undef, err
		}
		if err := dir.AddChild(ctx, name, n); err != nil {
			return cid.Undef, err
		}
	}
	n, err := dir.GetNode()
	if err != nil {
		return cid.Undef, err
	}
	return n.Cid(), dag.Add(ctx, n)
}

// block reads a block of the archive.
func (a *Archive) block(ctx context.Context, c cid.Cid) ([]byte, error) {
	if data, mine := a.own[c]; mine {
		return data, nil
	}
	b, err := a.store.reads.Get(ctx, c)
	if err != nil {
		return nil, fromIPLD("origin/store.Archive", err)
	}
	return b.RawData(), nil
}

// nodeCollector collects the nodes that only the archive has. It cannot be read from.
type nodeCollector struct {
	ipld.DAGService
	own map[cid.Cid][]byte
}

// Add stores a node unless it stands for one in the store.
func (k nodeCollector) Add(_ context.Context, n ipld.Node) error {
	if _, is := n.(linked); !is {
		k.own[n.Cid()] = n.RawData()
	}
	return nil
}

// AddMany stores nodes.
func (k nodeCollector) AddMany(ctx context.Context, ns []ipld.Node) error {
	for _, n := range ns {
		if err := k.Add(ctx, n); err != nil {
			return err
		}
	}
	return nil
}

// writerOnly hides the other methods of a writer, so that the CAR library writes the header from front to back.
type writerOnly struct{ io.Writer }
