package origin

import (
	"context"
	"crypto/tls"
	"io"
	"net"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/origin/api/edgeapi"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/origin/ingest/live"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/media/crypt"
)

// buildShows builds the shows, also without a port for encoders, so that earlier ones can end.
func (r *role) buildShows() (err error) {
	c := r.Conf.Origin.Live
	r.shows, err = live.Open(live.Config{MaxBitrate: 8 * c.MaxBytes, MaxLength: c.MaxLength, Reconnect: c.Reconnect,
		Smaller: c.SmallRenditions, Dir: r.Conf.Node.DataDir, MinFree: 2 * r.Conf.Node.MinFreeBytes, Log: r.Log.Named("live")},
		live.Parts{DB: r.rows, Videos: showVideos{videos{r}}, Content: r.pipeline, Blocks: r.store, Keys: r.keys,
			Sandbox: r.tools.box, Metrics: live.NewMetrics(r.Metrics, r.showViewers)})
	if err != nil {
		return err
	}
	r.passedEncoders = make(chan net.Conn)
	r.parts.AddService("shows", r.shows.Run)
	r.parts.AddService("encoders at standbys", r.receivePassed)
	return nil
}

func (r *role) showViewers() (sum float64) {
	for _, id := range r.shows.Running() {
		sum += float64(r.stream.activity.Activity(id, 1).Watching)
	}
	return sum
}

// listenForEncoders opens the ports for RTMP and RTMPS that are configured.
func (d *listeners) listenForEncoders(parts *node.Parts, c conf.Origin, certs *tls.Config,
	handle func(context.Context, net.Conn),
) error {
	for scheme, addr := range map[string]string{"rtmp": c.RTMPAddr, "rtmps": c.RTMPSAddr} {
		if addr == "" {
			continue
		}
		ln, err := d.listenPublic("origin "+scheme, addr)
		if err != nil {
			return fault.As("origin."+scheme+"_addr", fault.Unavailable, err)
		}
		if scheme == "rtmps" {
			forEncoders := certs.Clone()
			forEncoders.MinVersion, forEncoders.NextProtos = tls.VersionTLS12, nil // OBS 29 has no TLS 1.3
			ln = tls.NewListener(ln, forEncoders)
		}
		parts.AddService("port for "+scheme, func(ctx context.Context) error { return encoder.Serve(ctx, ln, handle) })
	}
	return nil
}

// passEncoder takes an encoder that a standby has passed on.
func (r *role) passEncoder(c net.Conn) {
	select {
	case r.passedEncoders <- c:
	case <-time.After(time.Second): // this origin is stopping
		_ = c.Close()
	}
}

func (r *role) receivePassed(ctx context.Context) error {
	var all sync.WaitGroup
	defer all.Wait()
	for {
		select {
		case <-ctx.Done():
			return nil
		case c := <-r.passedEncoders:
			all.Go(func() {
				defer c.Close()
				defer context.AfterFunc(ctx, func() { _ = c.Close() })()
				r.shows.Receive(ctx, c)
			})
		}
	}
}

// showVideos implements origin/ingest/live.Videos.
type showVideos struct{ videos }

func (s showVideos) SetShow(ctx context.Context, id model.VideoID, to model.ShowState, why string, m *model.Manifest) error {
	if to == model.ShowEnded { // as markingPackager does
		if err := s.history.Sync(ctx); err != nil {
			return fault.As("node/origin.SetShow", fault.Unavailable, err)
		}
	}
	return s.role.videos.SetShow(ctx, id, to, why, m)
}

func (s showVideos) ShowSchedule(id model.VideoID) (model.Video, bool) {
	return s.catalog.ShowSchedule(id)
}

func (s showVideos) EditShow(ctx context.Context, id model.VideoID, e model.ShowEdit) error {
	return s.role.videos.EditShow(ctx, id, e)
}

func (s showVideos) PrepareTranscode(ctx context.Context, v model.Video, size int64) error {
	const op = "node/origin.PrepareTranscode"
	next, err := s.catalog.Get(ctx, v.Replacement)
	hasReplacement := err == nil
	switch {
	case hasReplacement && next.State != model.Failed:
		if u, err := s.uploads.Lookup(next.Upload); err == nil && u.Size == size {
			return nil // it is the recording
		}
		return fault.New(op, fault.Conflict, "video %s is already getting a new file, which is %s", v.ID, next.State)
	case size > s.recordingLimit():
		return fault.New(op, fault.TooLarge, "the recording has %d bytes, and the limit for uploads is %d: "+
			"ask the operator to raise origin.max_upload_bytes and origin.quota_bytes", size, s.recordingLimit())
	case hasReplacement:
		if err := s.Delete(ctx, next.ID); err != nil {
			return err
		}
	}
	return s.uploads.Room(ctx, size)
}

func (s showVideos) recordingLimit() int64 {
	return min(s.Conf.Origin.MaxUploadBytes, s.Conf.Origin.QuotaBytes)
}

// Transcode leaves alone a replacement that has its file, or that the creator is uploading.
func (s showVideos) Transcode(ctx context.Context, v model.Video, size int64, file io.Reader) error {
	if next, err := s.catalog.Get(ctx, v.Replacement); err == nil && next.State != model.Created {
		if u, err := s.uploads.Lookup(next.Upload); next.State != model.Uploading || err == nil && u.Size != size {
			return nil
		}
	}
	if size > s.recordingLimit() {
		s.Log.Warn("recording is above the limit for uploads, and stays as it was sent", zap.String("video", string(v.ID)))
		return nil
	}
	if err := s.uploads.Room(ctx, size); err != nil && v.Replacement == "" {
		return err
	}
	next, err := s.role.videos.ReplaceWithRecording(ctx, v.ID)
	if err != nil {
		return err
	}
	return s.uploads.Add(ctx, next, upload.Supplied{Reader: file, Size: size})
}

// rehearsalBlobs adds the blocks of shows' rehearsals to those that edges can fetch.
type rehearsalBlobs struct {
	edgeapi.Blobs
	shows *live.Shows
}

// Block implements edgeapi.Blobs.
func (b rehearsalBlobs) Block(ctx context.Context, cid string) ([]byte, error) {
	if data := b.shows.RehearsalBlock(cid); data != nil {
		return data, nil
	}
	return b.Blobs.Block(ctx, cid)
}

// rehearsalKeys adds the content keys of shows' rehearsals to the stored ones. Only a preview leads to their ids.
type rehearsalKeys struct {
	edgeapi.Keys
	shows *live.Shows
}

// Read implements edgeapi.Keys.
func (k rehearsalKeys) Read(ctx context.Context, windows []crypt.Window) ([]crypt.Result, error) {
	found, err := k.Keys.Read(ctx, windows)
	if err != nil {
		return nil, err
	}
	for i, w := range windows {
		if w.Video.IsRehearsal() {
			found[i].Key, found[i].Err = k.shows.RehearsalKey(ctx, w)
		}
	}
	return found, nil
}
