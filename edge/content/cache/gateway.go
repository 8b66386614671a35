package cache

import (
	"bytes"
	"context"

	"github.com/streamgate/streamgate/internal/fault"
)

// Public gives the IPFS gateway the cached blocks that anybody may fetch by CID. It never requests
// anything from an origin, so strangers cannot make an edge fetch anything. The cache has only
// blocks of published videos.
//
// Public withholds pictures, because a picture may be the unencrypted frame of a gated video, and
// a cache does not know which ones are. Viewers get pictures from the video's own routes.
type Public struct{ cache *Cache }

// Public returns the part of the cache that the IPFS gateway may use.
func (c *Cache) Public() Public { return Public{c} }

// jpegMagic begins every JPEG. By chance, it also begins one encrypted segment in 16 million,
// which is then withheld too.
var jpegMagic = []byte("\xff\xd8\xff")

// Has implements internal/net/ipfsgateway.Blocks.
func (p Public) Has(ctx context.Context, cid string) (bool, error) {
	if cached, err := p.cache.Has(ctx, cid); !cached || err != nil {
		return false, err
	}
	_, err := p.Block(ctx, cid)
	if err != nil && fault.KindOf(err) == fault.NotFound {
		return false, nil
	}
	return err == nil, err
}

// Block implements internal/net/ipfsgateway.Blocks.
func (p Public) Block(ctx context.Context, cid string) ([]byte, error) {
	b, err := p.cache.Peek(ctx, cid)
	if err == nil && bytes.HasPrefix(b, jpegMagic) {
		return nil, fault.New("edge/content/cache.Public", fault.NotFound, "block %s is not in the cache", cid)
	}
	return b, err
}
