package cache

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"hash"
	"io"

	"github.com/ipfs/go-cid"
	"github.com/multiformats/go-multihash"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Source fetches blocks from other nodes.
type Source interface {
	// Fetch writes block i of blob.Blocks() to w and calls Prove. It returns nil only if Prove
	// succeeded. It must return when ctx ends.
	Fetch(ctx context.Context, blob model.Blob, i int, w Sink) error
}

// Sink receives the bytes of one block, in order. Not for concurrent use.
type Sink interface {
	io.Writer
	// Trust tells the sink that the bytes come from an origin. Readers then get them as they
	// arrive, and the block is kept on disk. Without Trust, readers get nothing before the block
	// is verified.
	Trust()
	// Restart discards the bytes, so that another node can send the block. It fails if readers may
	// already have some of them.
	Restart() error
	// Prove verifies that the block is complete and matches its CID. If not, it fails with
	// Corrupt.
	Prove() error
}

// block is a Sink for one block of a fill.
type block struct {
	fill     *fill
	leaf     model.Leaf
	want     []byte // sha2-256 of the CID
	offset   int    // in the blob
	hash     hash.Hash
	trusted  bool
	verified bool
}

func newBlock(f *fill, leaf model.Leaf) (*block, error) {
	want, err := digest(leaf.CID)
	if err != nil {
		return nil, err
	}
	return &block{fill: f, leaf: leaf, want: want, offset: f.len(), hash: sha256.New()}, nil
}

// Write implements Sink. It rejects bytes beyond the size of the blob.
func (b *block) Write(p []byte) (int, error) {
	if err := b.fill.add(p, b.trusted); err != nil {
		return 0, err
	}
	b.hash.Write(p)
	return len(p), nil
}

// Trust implements Sink.
func (b *block) Trust() {
	b.trusted, b.fill.trusted = true, true
	b.fill.show()
}

// Restart implements Sink.
func (b *block) Restart() error {
	if b.trusted && b.fill.len() > b.offset {
		return fault.New("edge/content/cache.Restart", fault.Unavailable, "readers already have a part of block %s", b.leaf.CID)
	}
	b.fill.truncate(b.offset)
	b.hash, b.trusted = sha256.New(), false
	return nil
}

// Prove implements Sink.
func (b *block) Prove() error {
	const op = "edge/content/cache.Prove"
	if got := int64(b.fill.len() - b.offset); got != b.leaf.Size {
		return fault.New(op, fault.Corrupt, "block %s has %d bytes, want %d", b.leaf.CID, got, b.leaf.Size)
	}
	if subtle.ConstantTimeCompare(b.hash.Sum(nil), b.want) != 1 {
		return fault.New(op, fault.Corrupt, "block does not match its CID %s", b.leaf.CID)
	}
	b.verified = true
	b.fill.markVerified()
	return nil
}

// digest returns the SHA-256 digest in the CID of a raw block.
func digest(text string) ([]byte, error) {
	c, err := cid.Decode(text)
	if err != nil {
		return nil, fault.New("edge/content/cache.digest", fault.Corrupt, "CID %q: %w", text, err)
	}
	h, err := multihash.Decode(c.Hash())
	if err != nil || h.Code != multihash.SHA2_256 || c.Type() != cid.Raw {
		return nil, fault.New("edge/content/cache.digest", fault.Corrupt, "CID %q does not name a raw block with a sha2-256 hash", text)
	}
	return h.Digest, nil
}
