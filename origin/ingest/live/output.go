package live

import (
	"context"
	"sync"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/crypt"
)

// destination is where a packer puts a stream: into the show, or into a rehearsal. They share no key, segment or head.
type destination interface {
	current() *hls.Head
	update(change func(*hls.Head))
	// beginRun returns the manifest that a new connection continues.
	beginRun(ctx context.Context) (model.Manifest, error)
	// mayHaveSmall reports whether a large picture gets the small rendition.
	mayHaveSmall() bool
	key(ctx context.Context, window int) ([crypt.KeyBytes]byte, error)
	putBlob(ctx context.Context, data []byte) (model.Blob, error)
	// saveSegment, saveOutline and goLive record what must survive a restart.
	saveSegment(row segmentRow) error
	saveOutline() error
	goLive(ctx context.Context) error
}

// output has a head that edges follow.
type output struct {
	headMu  sync.Mutex // guards the rest
	head    *hls.Head
	changed chan struct{} // closed when head is replaced
}

func newOutput(h *hls.Head) *output {
	return &output{head: h, changed: make(chan struct{})}
}

// watch returns the head, and a channel that is closed when there is a newer one.
func (o *output) watch() (*hls.Head, <-chan struct{}) {
	o.headMu.Lock()
	defer o.headMu.Unlock()
	return o.head, o.changed
}

func (o *output) current() *hls.Head {
	h, _ := o.watch()
	return h
}

// update replaces the head, which wakes the edges.
func (o *output) update(change func(*hls.Head)) {
	o.headMu.Lock()
	defer o.headMu.Unlock()
	o.head = o.head.Clone()
	change(o.head)
	close(o.changed)
	o.changed = make(chan struct{})
}

// markInterrupted tells players to wait. The next part clears it.
func (o *output) markInterrupted() {
	if h := o.current(); !h.Interrupted && !h.Ended {
		o.update(func(h *hls.Head) { h.Interrupted = true })
	}
}

// begun reports whether a head has a stored segment.
func begun(h *hls.Head) bool { return h.Manifest.Duration > 0 }

// sourceManifest returns the manifest of a stream that has no segments yet.
func sourceManifest(id model.VideoID) model.Manifest {
	source := model.RenditionContent{Rendition: model.Rendition{Name: model.ShowSource, Kind: model.AudioRendition}}
	return model.Manifest{Video: id, Live: true, KeyWindow: 1, Renditions: []model.RenditionContent{source}}
}
