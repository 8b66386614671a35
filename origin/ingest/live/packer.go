package live

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/origin/ingest/segmenter"
	"github.com/streamgate/streamgate/origin/media/crypt"
)

const (
	// maxUnstored is how many segments may wait for the store. Then the encoder waits.
	maxUnstored = 16
	// storeTries is how often a write is tried, a second apart.
	storeTries = 10
	// maxSegments keeps the manifest of a recording below the limit of edges.
	maxSegments = 30_000
)

// packer turns the frames of a broadcast into parts and segments.
type packer struct {
	show  *show
	conn  *encoder.Conn
	to    destination
	ctx   context.Context
	fail  context.CancelCauseFunc
	start time.Duration // in the show
	began time.Time

	timeline *segmenter.Timeline
	mender   *segmenter.Mender
	cutter   *segmenter.Cutter
	stills   stillMaker
	source   track
	small    *smaller // nil for none

	format    encoder.Format // that the head describes
	sent      encoder.Format // by the encoder
	lastSound time.Duration  // when the encoder's latest sound was due

	next        place
	windowStart time.Duration
	frames      int  // from the encoder, in the open segment
	closing     bool // the stream has ended

	writes  chan func() error
	written chan struct{} // closed after the last
}

// place is where a piece belongs.
type place struct {
	segment, window int
	key             [crypt.KeyBytes]byte
	endsWindow      bool
}

// placed is a piece with its place.
type placed struct {
	segmenter.Piece
	place
}

// track collects the open segment of a rendition.
type track struct {
	index   int
	name    string
	pieces  int
	plain   []byte
	segment model.Segment
}

// startPacker begins a run.
func (b *broadcast) startPacker(ctx context.Context, to destination, o opening) (*packer, error) {
	sh, resumes := b.show, begun(to.current())
	m, err := to.beginRun(ctx)
	if err != nil {
		return nil, err
	}
	start, err := b.startOf(ctx, &m, o)
	if err != nil {
		return nil, cannotStore(err)
	}
	run := m.KeyWindows
	to.update(func(next *hls.Head) {
		next.Manifest, next.Run, next.Parts = m, run, make([][]*hls.Part, len(m.Renditions))
	})
	sh.accepted(o.format)
	p := &packer{show: sh, conn: b.conn, to: to, start: start.At, began: time.Now(), lastSound: start.At,
		timeline: segmenter.NewTimeline(o.first, start.At), mender: segmenter.NewMender(start), cutter: segmenter.New(start),
		source: track{name: model.ShowSource},
		next:   place{segment: len(m.Renditions[0].Segments), window: run - 1},
		writes: make(chan func() error, maxUnstored), written: make(chan struct{})}
	p.ctx, p.fail = context.WithCancelCause(ctx)
	go p.write() // close waits for it
	if resumes {
		p.writes <- p.goLive
	}
	return p, nil
}

// add takes the next frame, which is on the timeline.
func (p *packer) add(f encoder.Frame) error {
	p.sent = f.Format
	if err := p.cut(p.mender.Add(f)); err != nil {
		return err
	}
	p.stills.serve(p)
	return context.Cause(p.ctx)
}

// cut passes mended frames to the cutter and to the small rendition.
func (p *packer) cut(frames []encoder.Frame) error {
	for _, f := range frames {
		if err := p.publish(p.cutter.Add(f)); err != nil {
			return err
		}
		p.describe(p.cutter.Format())
		if f.Sound {
			p.lastSound = f.At
		} else if p.small != nil {
			p.small.addFrame(f)
		}
	}
	return nil
}

func (p *packer) publish(pieces []segmenter.Piece) (err error) {
	for _, piece := range pieces {
		if piece.NewTake || p.next.endsWindow {
			if p.next.window+1 >= maxWindows || p.next.segment >= maxSegments {
				return tooLong("the show has too many segments or reconnections")
			}
			p.next.key, err = p.to.key(p.ctx, p.next.window+1)
			p.next.window, p.windowStart = p.next.window+1, piece.Start
		}
		p.next.endsWindow = piece.EndsTake || piece.Last && piece.End-p.windowStart >= model.ShowWindow
		p.countPictures(piece)
		if piece.Last && p.next.segment == 0 {
			p.to.update(func(h *hls.Head) { h.Manifest.TargetSeconds = int(p.cutter.Target / time.Second) })
			p.saveOutline()
		}
		if err == nil {
			err = p.pack(&p.source, placed{piece, p.next})
		}
		if err != nil {
			p.fail(cannotStore(err))
			return context.Cause(p.ctx)
		}
		if p.small != nil {
			p.small.addPiece(placed{piece, p.next})
		}
		if piece.Last {
			if p.next.segment++; p.next.segment == 1 {
				p.writes <- p.goLive
			}
		}
	}
	return nil
}

// pack adds a piece to the head as a part, and has its segment stored if that is complete.
func (p *packer) pack(t *track, piece placed) error {
	if t.pieces++; t.pieces >= hls.PartsPerRun {
		return fault.New("origin/ingest/live.pack", fault.TooLarge, "%d parts from one connection", t.pieces)
	}
	plain, err := piece.Fragment(t.pieces)
	if err != nil {
		return err
	}
	part := &hls.Part{Segment: piece.segment, Window: piece.window, Duration: piece.End - piece.Start,
		Independent: piece.Independent(), Last: piece.Last, EndsWindow: piece.endsWindow,
		Data: hls.Encrypt(plain, piece.key, piece.segment)}
	if piece.NewTake {
		init, err := piece.Init()
		if err != nil {
			return err
		}
		part.Take = &model.Take{At: p.began.Add(piece.Start - p.start).UTC().Round(time.Millisecond)}
		if part.Take.Init, err = p.to.putBlob(p.ctx, init); err != nil {
			return err
		}
		t.segment.Take = part.Take
	}
	p.to.update(func(h *hls.Head) {
		part.ID = h.NextID(t.index)
		if h.Add(t.index, part); t.index == 0 {
			h.Manifest.KeyWindows, h.Interrupted = piece.window+1, false
		}
	})
	t.plain, t.segment.Duration, t.segment.Window = append(t.plain, plain...), t.segment.Duration+part.Duration, part.Window
	if piece.Last {
		if t.index == 0 {
			p.measure(piece.Piece)
		}
		row, sealed := segmentRow{t.name, piece.segment, t.segment}, hls.Encrypt(t.plain, piece.key, piece.segment)
		t.plain, t.segment = nil, model.Segment{}
		p.writes <- func() error { return p.store(row, sealed) }
	}
	return nil
}

// store saves a segment. Only then can anybody fetch it, so its number is never used for another.
func (p *packer) store(row segmentRow, sealed []byte) (err error) {
	if row.Blob, err = p.to.putBlob(p.ctx, sealed); err != nil {
		return err
	}
	if err := p.to.saveSegment(row); err != nil {
		return err
	}
	p.to.update(func(h *hls.Head) {
		if r := h.Index(row.Rendition); r >= 0 {
			addSegment(&h.Manifest, r, row.Segment)
		}
	})
	return nil
}

func (p *packer) saveOutline() {
	p.writes <- p.to.saveOutline
}

// awaitWrites waits until all segments so far are stored, or the packer has failed.
func (p *packer) awaitWrites() {
	done := make(chan struct{})
	p.writes <- func() error {
		close(done)
		return nil
	}
	select {
	case <-done:
	case <-p.ctx.Done():
	}
}

func (p *packer) goLive() error { return p.to.goLive(p.ctx) }

// write carries out the writes in order. After one has failed for good, it skips the rest.
func (p *packer) write() {
	defer close(p.written)
	for write := range p.writes {
		for try := 1; p.ctx.Err() == nil; try++ {
			err := write()
			if err == nil {
				break
			}
			if try == storeTries || fault.KindOf(err) == fault.NotFound {
				p.fail(cannotStore(err))
			}
			select {
			case <-p.ctx.Done():
			case <-time.After(time.Second):
			}
		}
	}
}

// close stores the rest. A stream that was not acceptable does not begin a show.
func (p *packer) close(acceptable bool) error {
	defer p.fail(nil)
	p.closing = true
	defer time.AfterFunc(drainTime, func() { p.fail(cannotStore(context.DeadlineExceeded)) }).Stop()
	p.stills.stop()
	if p.ctx.Err() == nil && (acceptable || p.next.segment > 0) && p.cut(p.mender.Flush()) == nil {
		_ = p.publish(p.cutter.Flush()) // a failure is in p.ctx
	}
	if p.small != nil {
		p.small.close()
	}
	close(p.writes)
	<-p.written
	return context.Cause(p.ctx)
}

func cannotStore(err error) error {
	return fault.Hide("origin/ingest/live.store", fault.Unavailable,
		"the origin cannot store the show: its operator finds the cause in the log", err)
}
