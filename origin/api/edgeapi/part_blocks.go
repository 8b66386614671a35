package edgeapi

import (
	"crypto/sha256"
	"slices"
	"sync"
	"time"

	"github.com/ipfs/go-cid"
	"github.com/multiformats/go-multihash"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// partBlockTime is how long a part can be fetched after an edge first heard of it. Playlists drop it much sooner.
	partBlockTime  = time.Minute
	partBlockBytes = 1 << 20
)

// partBlocks has the parts of shows that edges were told of without their bytes, and fetch like stored blocks. It holds
// at most partBlockTime of each show. Safe for concurrent use; the zero value is empty.
type partBlocks struct {
	byCID  sync.Map // of []byte
	byPart sync.Map // of func() *hls.Part, by the part with bytes; a thousand edges share one hash
}

// block returns a block, or nil.
func (p *partBlocks) block(id string) []byte {
	value, _ := p.byCID.Load(id)
	data, _ := value.([]byte)
	return data
}

// detach replaces the bytes of all parts with blobs. The head must be a clone. A part is kept for longer while isListed,
// as the last ones of an interrupted show are.
func (p *partBlocks) detach(head *hls.Head, isListed func(*hls.Part) bool) {
	for r, parts := range head.Parts {
		head.Parts[r] = make([]*hls.Part, len(parts))
		for i, part := range parts {
			detached, _ := p.byPart.LoadOrStore(part, sync.OnceValue(func() *hls.Part { return p.add(part, isListed) }))
			head.Parts[r][i] = detached.(func() *hls.Part)()
		}
	}
}

// add keeps the blocks of a part, and returns the part without them.
func (p *partBlocks) add(part *hls.Part, isListed func(*hls.Part) bool) *hls.Part {
	blob := &model.Blob{CID: rawCID(part.Data), Size: int64(len(part.Data))}
	if len(part.Data) <= partBlockBytes {
		p.byCID.Store(blob.CID, part.Data)
	} else {
		for block := range slices.Chunk(part.Data, partBlockBytes) {
			leaf := model.Leaf{CID: rawCID(block), Size: int64(len(block))}
			p.byCID.Store(leaf.CID, block)
			blob.Leaves = append(blob.Leaves, leaf)
		}
	}
	p.removeLater(part, blob, isListed)

	detached := *part
	detached.Blob, detached.Data = blob, nil
	return &detached
}

func (p *partBlocks) removeLater(part *hls.Part, blob *model.Blob, isListed func(*hls.Part) bool) {
	time.AfterFunc(partBlockTime, func() {
		if isListed(part) {
			p.removeLater(part, blob, isListed)
			return
		}

		for _, leaf := range blob.Blocks() {
			p.byCID.Delete(leaf.CID)
		}
		p.byPart.Delete(part)
	})
}

func rawCID(data []byte) string {
	sum := sha256.Sum256(data)
	hash, _ := multihash.Encode(sum[:], multihash.SHA2_256) // never fails
	return cid.NewCidV1(cid.Raw, hash).String()
}
