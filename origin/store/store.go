package store

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"

	"github.com/ipfs/boxo/blockstore"
	chunk "github.com/ipfs/boxo/chunker"
	"github.com/ipfs/boxo/ipld/unixfs/importer/balanced"
	"github.com/ipfs/boxo/ipld/unixfs/importer/helpers"
	"github.com/ipfs/go-cid"
	ipld "github.com/ipfs/go-ipld-format"
	"github.com/multiformats/go-multihash"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// LeafBytes is the size of a raw leaf, 1 MiB. IPFS software accepts blocks of up to 2 MiB.
	LeafBytes = 1 << 20
	// width is the number of links in a UnixFS node.
	width = 1024
	// maxCIDLength is the longest CID in text form: an identity CID of 128 bytes in hex.
	maxCIDLength = 320
	// maxOwnerLength is the longest video id in a key.
	maxOwnerLength = 64
)

// Config configures a Store.
type Config struct {
	// Verify checks the hash of every block that is read. Edges verify blocks themselves; this
	// finds disk errors at the origin.
	Verify bool
	// Keep reports whether a video's blocks must stay. Requests to delete them then succeed without effect. It may be nil.
	Keep func(model.VideoID) bool
}

// Store is the content store. It is safe for concurrent use. The caller closes the backend.
type Store struct {
	backend Backend
	verify  bool
	keep    func(model.VideoID) bool
	metrics *Metrics
	reads   blockstore.Blockstore
	damaged damagedBlocks
	mu      sync.RWMutex // locked for reading by puts and for writing by drops
}

// New makes a store over a backend.
func New(cfg Config, backend Backend, metrics *Metrics) (*Store, error) {
	if backend == nil || metrics == nil {
		return nil, fault.New("origin/store.New", fault.Invalid, "backend or metrics are missing")
	}
	s := &Store{backend: backend, verify: cfg.Verify, keep: cfg.Keep, metrics: metrics}
	s.reads = blockstore.NewIdStore(&adapter{store: s})
	return s, nil
}

// builder is the CID format of nodes.
func builder() cid.Prefix {
	return cid.Prefix{Version: 1, Codec: cid.DagProtobuf, MhType: multihash.SHA2_256, MhLength: -1}
}

// PutBlob stores the data of r for a video and returns its CIDs. It needs memory for about one leaf. After a failure the
// blocks written so far belong to the video until Drop.
func (s *Store) PutBlob(ctx context.Context, owner model.VideoID, r io.Reader) (model.Blob, error) {
	const op = "origin/store.PutBlob"
	if err := checkOwner(op, owner); err != nil {
		return model.Blob{}, err
	}
	return importBlob(ctx, op, s.dag(owner), r)
}

// importBlob cuts the data of r into blocks, and adds them to dag.
func importBlob(ctx context.Context, op string, dag ipld.DAGService, r io.Reader) (model.Blob, error) {
	rec := &recorder{DAGService: dag, ctx: ctx}
	params := helpers.DagBuilderParams{Maxlinks: width, RawLeaves: true, CidBuilder: builder(), Dagserv: rec}
	h, err := params.New(chunk.NewSizeSplitter(r, LeafBytes))
	if err != nil {
		return model.Blob{}, fault.Wrap(op, err)
	}
	root, err := balanced.Layout(h)
	if err != nil {
		return model.Blob{}, fault.Wrap(op, err)
	}
	blob := model.Blob{CID: root.Cid().String()}
	for _, l := range rec.leaves {
		blob.Size += l.Size
	}
	if root.Cid().Type() != cid.Raw {
		blob.Leaves = rec.leaves
	}
	return blob, nil
}

// recorder notes the raw leaves that the importer adds, which it does in order. It also stops the importer, which takes no
// context, when the caller's context ends.
type recorder struct {
	ipld.DAGService
	ctx    context.Context
	leaves []model.Leaf
}

// Add stores a node under the caller's context.
func (r *recorder) Add(_ context.Context, n ipld.Node) error {
	if n.Cid().Type() == cid.Raw {
		r.leaves = append(r.leaves, model.Leaf{CID: n.Cid().String(), Size: int64(len(n.RawData()))})
	}
	return r.DAGService.Add(r.ctx, n)
}

// AddMany stores nodes in order.
func (r *recorder) AddMany(ctx context.Context, ns []ipld.Node) error {
	for _, n := range ns {
		if err := r.Add(ctx, n); err != nil {
			return err
		}
	}
	return nil
}

// Block returns a copy of a raw block. A malformed CID is Invalid, an unknown one NotFound, and with Config.Verify a
// damaged block is Corrupt.
func (s *Store) Block(ctx context.Context, text string) ([]byte, error) {
	const op = "origin/store.Block"
	c, err := parse(op, text)
	if err != nil {
		return nil, err
	}
	b, err := s.reads.Get(ctx, c)
	if err != nil {
		s.metrics.read(err)
		return nil, fromIPLD(op, err)
	}
	s.metrics.read(nil)
	return b.RawData(), nil
}

// Has reports whether the block exists. A malformed CID is Invalid.
func (s *Store) Has(ctx context.Context, text string) (bool, error) {
	c, err := parse("origin/store.Has", text)
	if err != nil {
		return false, err
	}
	there, err := s.reads.Has(ctx, c)
	return there, fault.Wrap("origin/store.Has", err)
}

// Size returns a block's size in bytes without reading it. Its errors are those of Block.
func (s *Store) Size(ctx context.Context, text string) (int64, error) {
	c, err := parse("origin/store.Size", text)
	if err != nil {
		return 0, err
	}
	n, err := s.reads.GetSize(ctx, c)
	return int64(n), fromIPLD("origin/store.Size", err)
}

// fromIPLD turns boxo's not-found error into a fault.
func fromIPLD(op string, err error) error {
	if nf := (ipld.ErrNotFound{}); errors.As(err, &nf) {
		return fault.New(op, fault.NotFound, "no block %s", nf.Cid)
	}
	return fault.Wrap(op, err)
}

func checkOwner(op string, owner model.VideoID) error {
	if owner == "" || len(owner) > maxOwnerLength || strings.Contains(string(owner), "/") {
		return fault.At(op, fault.Invalid, "video", "%s cannot own blocks", fmt.Sprintf("%.80q", owner))
	}
	return nil
}
