package client

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/http"
	"os"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/soundtrack"
	"github.com/streamgate/streamgate/internal/model"
)

// UploadRecord is an upload that was created, and the file that it sends.
type UploadRecord struct {
	Location string        `json:"location"` // URL
	Video    model.VideoID `json:"video"`
	Title    string        `json:"title"`
	Size     int64         `json:"size"`
	Modified time.Time     `json:"modified"`

	AudioTracks string `json:"audio_tracks,omitempty"`
}

// RecordStore stores the upload of one file, so that another process can resume it.
type RecordStore interface {
	// Load returns the unfinished upload, nil if there is none.
	Load() *UploadRecord
	Save(UploadRecord) error
	Delete() error
}

// Sending is a file to upload as a video.
type Sending struct {
	File    string
	Title   string
	Name    string // of the file, as the origin shows it
	Record  RecordStore
	Restart bool // start over instead of resuming
	NoCheck bool // do not ask first whether the origin accepts the file
	// AudioTracks is for soundtrack.ParseChoice. An upload that began with another choice starts over.
	AudioTracks string
	// Ready, if not nil, is called each time before bytes are sent to a video. If it fails,
	// nothing is sent, and a video that was just created is deleted.
	Ready func(context.Context, model.VideoID) error
}

// SendFile uploads a file. It resumes where an earlier call stopped, even if that process was
// killed. A file that the origin cannot use is rejected before it is sent.
func (c *Client) SendFile(ctx context.Context, s Sending, w Watch) (model.VideoID, error) {
	f, info, err := openFile(s.File)
	if err != nil {
		return "", err
	}
	defer f.Close()
	t := &fileUpload{Client: c, Sending: s, w: w, f: f, now: UploadRecord{Title: s.Title, Size: info.Size(), Modified: info.ModTime()}}
	t.now.AudioTracks = s.AudioTracks
	offset, err := t.start(ctx)
	if err == nil && s.Ready != nil {
		if err := s.Ready(ctx, t.now.Video); err != nil {
			t.undo(ctx)
			return "", err
		}
	}
	if err == nil {
		_, err = c.sendRest(ctx, t.now.Location, f, offset, t.now.Size, w)
	}
	if err != nil {
		return "", fault.New("internal/client.SendFile", fault.KindOf(err), "%s: %w", s.File, err) // drops Field: the file name says it
	}
	return t.now.Video, nil
}

// fileUpload is one call of SendFile.
type fileUpload struct {
	*Client
	Sending
	w   Watch
	f   *os.File
	now UploadRecord
	// created is true if this call created the video.
	created bool
}

// start finds the upload to resume, or creates one. It returns how much the origin has.
func (t *fileUpload) start(ctx context.Context) (int64, error) {
	before := t.Record.Load()
	if before != nil {
		offset, resumed, err := t.resume(ctx, *before)
		if resumed || err != nil {
			return offset, err
		}
	}
	if !t.NoCheck {
		notes, err := t.Check(ctx, t.f, t.now.Size, t.w)
		if err != nil {
			return 0, err
		}
		for _, n := range notes {
			t.w.note(n)
		}
	}
	if before != nil {
		// The video of the earlier upload still waits for a file.
		err := t.begin(ctx, before.Video)
		switch k := fault.KindOf(err); {
		case err == nil:
			return 0, t.rename(ctx, *before)
		case k == fault.Conflict && t.same(*before):
			t.w.note("the origin has all of this file from an earlier upload")
			t.now = *before
			return t.now.Size, nil
		case k != fault.Conflict && k != fault.NotFound:
			return 0, err
		}
	}
	t.created = true
	return 0, t.begin(ctx, "")
}

// undo deletes a new video and its upload. The origin expires whatever this fails to delete.
func (t *fileUpload) undo(ctx context.Context) {
	if !t.created {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), lastAskTimeout)
	defer cancel()
	_ = t.deleteUpload(ctx, t.now.Location)
	_ = t.Call(ctx, http.MethodDelete, Path("/v1/videos/%s", string(t.now.Video)), nil, nil)
	_ = t.Record.Delete()
}

// same reports whether an earlier upload can be resumed: the file has not changed.
func (t *fileUpload) same(b UploadRecord) bool {
	return !t.Restart && b.Size == t.now.Size && b.Modified.Equal(t.now.Modified) && b.AudioTracks == t.AudioTracks
}

// resume asks how much the origin has of an earlier upload. It deletes an upload that cannot
// be resumed, because it would take up space until it expires.
func (t *fileUpload) resume(ctx context.Context, b UploadRecord) (offset int64, resumed bool, err error) {
	if !t.same(b) {
		if b.AudioTracks != t.AudioTracks {
			t.w.note("the interrupted upload had another choice of sound tracks: starting over")
		} else if !t.Restart {
			t.w.note("the file has changed since its upload was interrupted: starting over")
		}
		_ = t.deleteUpload(ctx, b.Location) // the upload expires if this fails
		return 0, false, nil
	}
	offset, err = retry(ctx, t.w, func() (int64, error) {
		n, _, err := t.offset(ctx, b.Location)
		return n, retryable(err)
	})
	switch {
	case err == nil:
	case fault.KindOf(err) == fault.NotFound:
		return 0, false, nil
	default:
		return 0, false, err
	}
	t.now.Location, t.now.Video = b.Location, b.Video
	if offset > 0 {
		t.w.note(fmt.Sprintf("resuming at %d %%, where an earlier upload of this file was interrupted", offset*100/t.now.Size))
	}
	return offset, true, t.rename(ctx, b)
}

// begin creates an upload, for an existing video or for a new one.
func (t *fileUpload) begin(ctx context.Context, video model.VideoID) error {
	meta := map[string]string{"filename": t.Name, "title": t.Title}
	if video != "" {
		meta["video"] = string(video)
	}
	if t.AudioTracks != "" {
		meta[soundtrack.MetadataKey] = t.AudioTracks
	}
	key := rand.Text()
	_, err := retry(ctx, t.w, func() (_ struct{}, err error) {
		t.now.Location, t.now.Video, err = t.create(ctx, t.now.Size, meta, key)
		if fault.KindOf(err) == fault.Internal && err != nil {
			return struct{}{}, backoff.Permanent(err) // usually a full disk
		}
		return struct{}{}, retryable(err)
	})
	if err == nil {
		t.save()
	}
	return err
}

// save records the upload. The upload works without the record, so errors are only notes.
func (t *fileUpload) save() {
	if err := t.Record.Save(t.now); err != nil {
		t.w.note("this upload cannot be resumed if the command is killed: " + err.Error())
	}
}

// rename gives the video of an earlier upload the title of this call.
func (t *fileUpload) rename(ctx context.Context, b UploadRecord) error {
	if b.Title == t.Title {
		return nil
	}
	err := t.Call(ctx, http.MethodPatch, Path("/v1/videos/%s", string(b.Video)), map[string]string{"title": t.Title}, nil)
	if err == nil {
		t.save()
	}
	return err
}
