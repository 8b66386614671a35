package upstream

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"time"

	"github.com/ipfs/go-cid"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/content/priority"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	maxBlockBytes = 2 << 20 // limit of IPFS software for a raw block
	copyBytes     = 64 << 10
)

// block is a raw block that is being fetched.
type block struct {
	blob    model.Blob
	leaf    model.Leaf
	offset  int64 // in the blob
	sink    cache.Sink
	written int64   // bytes of the block that the sink has
	trusted bool    // the bytes come from an origin, so readers get them as they arrive
	said    replies // of the origins that failed or do not have the block
	last    target  // that was asked
	inShow  *InShow // nil unless the blob is of a running show
}

func newBlock(blob model.Blob, i int, sink cache.Sink) (*block, error) {
	const op = "edge/content/upstream.Fetch"
	b := &block{blob: blob, leaf: blob.Blocks()[i], sink: sink}
	if b.leaf.Size < 0 || b.leaf.Size > maxBlockBytes {
		return nil, fault.New(op, fault.TooLarge, "block %s has %d bytes, limit %d", b.leaf.CID, b.leaf.Size, maxBlockBytes)
	}
	if _, err := cid.Decode(b.leaf.CID); err != nil {
		return nil, fault.New(op, fault.Corrupt, "CID %q: %w", b.leaf.CID, err)
	}

	for _, l := range blob.Blocks()[:i] {
		b.offset += l.Size
	}
	return b, nil
}

// pathAtPeer returns where another edge serves the block's blob.
func (b *block) pathAtPeer() string {
	if b.inShow == nil {
		return SegmentPath(b.blob)
	}
	return "/shows/" + url.PathEscape(string(b.inShow.Show)) + SegmentPath(b.blob) + b.inShow.query()
}

// Write implements io.Writer for the bytes from a node.
func (b *block) Write(p []byte) (int, error) {
	n, err := b.sink.Write(p)
	b.written += int64(n)
	return n, err
}

// prepareRetry prepares for the next target after one has failed. If both are origins, the next
// one continues where the first broke off. Otherwise, the bytes are discarded. The sink must be
// told that the bytes no longer come from an origin, even if it has none yet.
func (b *block) prepareRetry(failed, next target) error {
	if b.written == 0 && !b.trusted || !failed.peer && !next.peer {
		return nil
	}
	if err := b.sink.Restart(); err != nil {
		return err // another origin can still continue
	}
	b.written, b.trusted = 0, false
	return nil
}

// Fetch implements edge/content/cache.Source. It gets the block from the edge of this region that is in
// charge of the blob, or from an origin. It waits for an origin that may be starting again, except for
// another edge, which waits itself.
func (c *Client) Fetch(ctx context.Context, blob model.Blob, i int, sink cache.Sink) error {
	b, err := newBlock(blob, i, sink)
	if err != nil {
		return err
	}
	if IsForPeer(ctx) {
		return c.fetchOnce(ctx, b)
	}
	return c.await(ctx, &c.restarts.blocks, func() error { return c.fetchOnce(ctx, b) })
}

// fetchOnce asks each node that may have the block. After an error, another call continues.
func (c *Client) fetchOnce(ctx context.Context, b *block) error {
	const op = "edge/content/upstream.Fetch"
	c.budget.earn()
	b.said = replies{}
	origins := c.origins.Origins()
	remaining, lastResorts := c.targets(ctx, b)
	err := noOrigin(op)
	var regular error // the error before the last resorts were tried
	for {
		if b.trusted && b.written > 0 { // readers have a part, so only an origin can continue
			remaining = slices.DeleteFunc(remaining, func(t target) bool { return t.peer })
		}
		if len(remaining) == 0 && regular == nil && fault.KindOf(err) == fault.NotFound {
			err = c.conclude(ctx, op, b.said, origins)
		}
		if len(remaining) == 0 && regular == nil && retryable(err) {
			remaining, regular = lastResorts(), err
		}
		if len(remaining) == 0 {
			break
		}
		if err := b.prepareRetry(b.last, remaining[0]); err != nil {
			return fault.Wrap(op, err)
		}
		begun := time.Now()
		b.last, remaining, err = c.fetchInTurn(ctx, remaining, b)
		if errors.Is(err, errGaveWay) {
			continue
		}
		if ctx.Err() != nil {
			break // cancelled by this edge, which says nothing about the node
		}
		c.health.record(b.last.Name, err, time.Now())
		if err != nil && b.last.peer && b.inShow != nil {
			c.noteRelayError(b.last, err, time.Since(begun))
		}
		if err == nil || !b.last.peer && !b.said.add(err) {
			break
		}
	}
	if err != nil && regular != nil {
		err = regular // it says more than the error of a last resort that does not have the blob
	}
	return fault.Wrap(op, err)
}

// fetch gets the rest of a block from the first target that responds. It returns that target, and
// those that are left to try.
func (c *Client) fetch(ctx context.Context, targets []target, b *block) (from target, remaining []target, err error) {
	begun := time.Now()
	defer func() {
		if !errors.Is(err, context.Canceled) {
			c.metrics.called(from, err, time.Since(begun))
		}
	}()

	r, remaining, err := c.hedge(ctx, targets, b)
	if err != nil {
		return r.target, remaining, err
	}
	defer r.close()
	err = r.copy(b)
	if !r.target.peer && fault.KindOf(err) == fault.Unavailable && ctx.Err() == nil {
		c.restarts.record(r.target.Name, false, time.Now()) // it may have been killed
	}
	return r.target, remaining, err
}

// open requests the rest of a block from an origin, or the whole block from an edge.
func (c *Client) open(ctx context.Context, t target, b *block) (io.ReadCloser, error) {
	path, from, want := "/blobs/"+url.PathEscape(b.leaf.CID), b.written, http.StatusOK
	if t.peer {
		path, from = b.pathAtPeer(), b.offset
	}
	req, err := c.request(ctx, http.MethodGet, t.Node, path, nil)
	if err != nil {
		return nil, err
	}
	if from > 0 || t.peer {
		until := ""
		if t.peer {
			until = strconv.FormatInt(b.offset+b.leaf.Size-1, 10)
		}
		req.Header.Set("Range", "bytes="+strconv.FormatInt(from, 10)+"-"+until)
		want = http.StatusPartialContent
	}
	if t.distant {
		req.Header.Set("Cache-Control", onlyIfCached)
	}
	prefetch := t.peer && !t.distant && !priority.Of(ctx).Urgent()
	if prefetch {
		req.Header.Set(priorityHeader, lowestUrgency)
	}

	resp, err := c.do(t, req)
	if err != nil {
		return nil, err
	}
	if resp.StatusCode != want {
		_ = resp.Body.Close() // not read
		return nil, fault.New("edge/content/upstream.open", fault.Unavailable, "block %s: status %d, want %d", b.leaf.CID, resp.StatusCode, want)
	}
	if prefetch {
		return c.promoteWhenUrgent(ctx, t, b, resp.Body), nil
	}
	return resp.Body, nil
}

// copy reads the rest of a block, then verifies the whole block.
func (r response) copy(b *block) error {
	const op = "edge/content/upstream.copy"
	if !r.target.peer {
		b.trusted = true
		b.sink.Trust()
	}
	// One byte more than expected is enough to detect a block that is too long.
	_, err := io.CopyBuffer(b, io.LimitReader(r.body, b.leaf.Size-b.written+1), make([]byte, copyBytes))
	switch {
	case errors.Is(err, context.Canceled) && b.written == b.leaf.Size: // nothing is left to request later
	case err != nil:
		return fault.As(op, kindOfCopy(err), fmt.Errorf("block %s at byte %d: %w", b.leaf.CID, b.written, err))
	case b.written < b.leaf.Size:
		return fault.New(op, fault.Unavailable, "block %s ended at byte %d of %d", b.leaf.CID, b.written, b.leaf.Size)
	}
	return fault.Wrap(op, b.sink.Prove())
}

// anotherMayHave reports whether, after this error, another node may still have the block.
func anotherMayHave(err error) bool { return retryable(err) || fault.KindOf(err) == fault.NotFound }

// kindOfCopy returns the kind of an error from the sink unchanged. A broken connection is
// Unavailable, so that another node is tried.
func kindOfCopy(err error) fault.Kind {
	if k := fault.KindOf(err); k != fault.Internal {
		return k
	}
	return fault.Unavailable
}
