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
	byCID sync.Map // of []byte
}

// block returns a block, or nil.
func (p *partBlocks) block(id string) []byte {
	value, _ := p.byCID.Load(id)
	data, _ := value.([]byte)
	return data
}

// detach replaces the bytes of all parts with blobs. The head must be a clone.
func (p *partBlocks) detach(head *hls.Head) {
	for r, parts := range head.Parts {
		head.Parts[r] = make([]*hls.Part, len(parts))
		for i, shared := range parts {
			part := *shared
			part.Blob, part.Data = p.add(part.Data), nil
			head.Parts[r][i] = &part
		}
	}
}

func (p *partBlocks) add(data []byte) *model.Blob {
	if len(data) <= partBlockBytes {
		leaf := p.addBlock(data)
		return &model.Blob{CID: leaf.CID, Size: leaf.Size}
	}

	blob := &model.Blob{CID: rawCID(data), Size: int64(len(data))}
	for block := range slices.Chunk(data, partBlockBytes) {
		blob.Leaves = append(blob.Leaves, p.addBlock(block))
	}
	return blob
}

func (p *partBlocks) addBlock(data []byte) model.Leaf {
	id := rawCID(data)
	if _, known := p.byCID.LoadOrStore(id, data); !known {
		time.AfterFunc(partBlockTime, func() { p.byCID.Delete(id) })
	}
	return model.Leaf{CID: id, Size: int64(len(data))}
}

func rawCID(data []byte) string {
	sum := sha256.Sum256(data)
	hash, _ := multihash.Encode(sum[:], multihash.SHA2_256) // never fails
	return cid.NewCidV1(cid.Raw, hash).String()
}
