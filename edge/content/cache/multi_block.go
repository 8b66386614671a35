package cache

import (
	"crypto/sha256"
	"crypto/subtle"
	"sync"

	"github.com/hashicorp/golang-lru/v2/simplelru"
	"github.com/ipfs/go-cid"
	"github.com/multiformats/go-multihash"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/streamgate/streamgate/internal/model"
)

// maxMultiBlock limits how many blobs of several blocks are remembered. Each entry takes a
// kilobyte, for a segment of some megabytes.
const maxMultiBlock = 4096

// multiBlock remembers the leaves of blobs that have several blocks. Memory has such a blob as a
// whole, under the CID of its root. The root block itself is never fetched.
type multiBlock struct {
	mu     sync.Mutex                         // guards the rest
	blobs  *simplelru.LRU[string, model.Blob] // by root
	leaves map[string]position                // by CID
}

// position is where a leaf is in a blob.
type position struct {
	root     string
	from, to int64
}

func newMultiBlock() *multiBlock {
	m := &multiBlock{leaves: map[string]position{}}
	// Fails only for a size below 1. The callback runs under mu.
	m.blobs, _ = simplelru.NewLRU(maxMultiBlock, func(root string, b model.Blob) {
		for _, l := range b.Leaves {
			if m.leaves[l.CID].root == root {
				delete(m.leaves, l.CID)
			}
		}
	})
	return m
}

// add remembers a blob that was filled. It ignores blobs of one block.
func (m *multiBlock) add(b model.Blob) {
	if len(b.Leaves) == 0 {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.blobs.Add(b.CID, b)
	from := int64(0)
	for _, l := range b.Leaves {
		m.leaves[l.CID] = position{b.CID, from, from + l.Size}
		from += l.Size
	}
}

func (m *multiBlock) blob(root string) (model.Blob, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.blobs.Get(root)
}

func (m *multiBlock) leaf(cid string) (position, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	p, ok := m.leaves[cid]
	return p, ok
}

// root returns the root block of a blob, or nil if the cache does not have the complete blob.
func (c *Cache) root(cid string) []byte {
	if !c.hasRoot(cid) {
		return nil
	}
	b, _ := c.multiBlock.blob(cid)
	return rootBlock(b)
}

// hasRoot reports whether the cache has all leaves of a root.
func (c *Cache) hasRoot(cid string) bool {
	b, ok := c.multiBlock.blob(cid)
	if !ok {
		return false
	}
	if c.memory.has(cid) {
		return true
	}
	for _, l := range b.Leaves {
		if c.disk == nil || !c.disk.has(l.CID) {
			return false
		}
	}
	return true
}

// leaf returns a leaf from the blob in memory that contains it, or nil if there is none.
func (c *Cache) leaf(cid string) []byte {
	p, ok := c.multiBlock.leaf(cid)
	if !ok {
		return nil
	}
	if data := c.memory.peek(p.root); int64(len(data)) >= p.to {
		return data[p.from:p.to:p.to]
	}
	return nil
}

// Rooted reports whether the CID of a blob matches its leaves. Origins guarantee that for
// manifests. If the leaves come from anybody else, the caller must check it before Open, which
// finds blobs by their CID alone.
func Rooted(b model.Blob) bool { return len(b.Leaves) == 0 || rootBlock(b) != nil }

// rootBlock builds the block that a blob's CID names: a UnixFS file (dag-pb) with raw leaves. It
// returns nil if the hash differs, because the blob was built in another way.
func rootBlock(b model.Blob) []byte {
	want, err := cid.Decode(b.CID)
	if err != nil || want.Type() != cid.DagProtobuf {
		return nil
	}
	h, err := multihash.Decode(want.Hash())
	if err != nil || h.Code != multihash.SHA2_256 {
		return nil
	}
	var out []byte
	file := appendNumber(appendNumber(nil, 1, 2), 3, b.Size) // Type: File; filesize
	for _, l := range b.Leaves {
		id, err := cid.Decode(l.CID)
		if err != nil {
			return nil
		}
		link := appendNumber(appendField(appendField(nil, 1, id.Bytes()), 2, nil), 3, l.Size) // Hash, an empty Name, Tsize
		out = appendField(out, 2, link)
		file = appendNumber(file, 4, l.Size) // blocksizes
	}
	out = appendField(out, 1, file)
	if sum := sha256.Sum256(out); subtle.ConstantTimeCompare(sum[:], h.Digest) != 1 {
		return nil
	}
	return out
}

// appendField appends a bytes field of a protobuf message.
func appendField(to []byte, n protowire.Number, b []byte) []byte {
	return protowire.AppendBytes(protowire.AppendTag(to, n, protowire.BytesType), b)
}

// appendNumber appends a varint field of a protobuf message.
func appendNumber(to []byte, n protowire.Number, v int64) []byte {
	return protowire.AppendVarint(protowire.AppendTag(to, n, protowire.VarintType), uint64(v))
}
