package upload_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/ingest/upload"
)

var ofArchive = []string{"Upload-Metadata", "filetype " + b64(upload.ArchiveType) + ",fingerprint " + b64("f00d") + ",filename " + b64("film.car")}

// archive uploads a complete archive with these bytes and returns its URL path and id.
func (s *site) archive(bytes string) (path, id string) {
	s.t.Helper()
	path = s.create(len(bytes), ofArchive...)
	if res := s.do("PATCH", path, bytes, "Upload-Offset", "0"); res.StatusCode != 204 {
		s.t.Fatal(res.Status)
	}
	return path, strings.TrimPrefix(path, "/v1/uploads/")
}

func TestArchiveHasNoVideoAndNoEvents(t *testing.T) {
	ev := &events{}
	s := start(t, upload.Config{}, ev)
	path, id := s.archive("CAR")
	u, err := s.server.Lookup(id)
	if err != nil || !u.Archive || u.Fingerprint != "f00d" || u.Filename != "film.car" || u.Video != "" || u.ExpiresAt.IsZero() {
		t.Errorf("%+v, %v", u, err)
	}
	res := s.do("HEAD", path, "")
	if res.Header.Values(upload.VideoHeader) != nil || res.Header.Get("Upload-Expires") == "" {
		t.Errorf("%v", res.Header)
	}
	if res := s.do("DELETE", path, ""); res.StatusCode != 204 { // a complete source of a video would be 409
		t.Error(res.Status)
	}
	if res := s.do("POST", "/v1/uploads", "", "Upload-Length", "1", "Upload-Metadata", ofArchive[1]+",video "+b64("v1")); res.StatusCode != 400 {
		t.Errorf("archive with a video: %s", res.Status)
	}
	s.server.Sweep(t.Context())
	if log := ev.all(); len(log) > 0 {
		t.Errorf("archives caused events: %q", log)
	}
}

func TestOnlyTheCreatorHoldsACompleteArchive(t *testing.T) {
	var who atomic.Value
	who.Store("a")
	s := start(t, upload.Config{Creator: creatorOf(&who), LockWait: 50 * time.Millisecond}, &events{})
	part := s.create(3, ofArchive...)
	video := s.create(1)
	s.do("PATCH", video, "x", "Upload-Offset", "0")
	path, id := s.archive("CAR")
	for name, c := range map[string]struct {
		id, creator string
		kind        fault.Kind
	}{
		"unknown":           {"none", "a", fault.NotFound},
		"another creator's": {id, "b", fault.NotFound},
		"incomplete":        {strings.TrimPrefix(part, "/v1/uploads/"), "a", fault.Conflict},
		"video source":      {strings.TrimPrefix(video, "/v1/uploads/"), "a", fault.NotFound},
		"path":              {"../" + id, "a", fault.NotFound},
	} {
		if _, _, err := s.server.Hold(t.Context(), c.id, c.creator); err == nil || fault.KindOf(err) != c.kind {
			t.Errorf("%s: %v", name, err)
		}
	}
	info, release, err := s.server.Hold(t.Context(), id, "a")
	if err != nil {
		t.Fatal(err)
	}
	if raw, err := os.ReadFile(info.Path); err != nil || string(raw) != "CAR" {
		t.Errorf("%q, %v", raw, err)
	}
	if res := s.do("DELETE", path, ""); res.StatusCode != 423 {
		t.Errorf("deleted while it is held: %s", res.Status)
	}
	if _, _, err := s.server.Hold(t.Context(), id, "a"); fault.KindOf(err) != fault.Conflict {
		t.Errorf("held twice: %v", err)
	}
	release()
	if res := s.do("DELETE", path, ""); res.StatusCode != 204 {
		t.Error(res.Status)
	}
}

func TestArchiveOutcomeSurvivesARestart(t *testing.T) {
	cfg := upload.Config{Dir: t.TempDir(), QuotaBytes: 6}
	s := start(t, cfg, &events{})
	path, id := s.archive("CAR")
	info, release, err := s.server.Hold(t.Context(), id, "admin")
	if err != nil {
		t.Fatal(err)
	}
	if err := s.server.Settle(id, json.RawMessage(`{"new":true}`)); err != nil {
		t.Fatal(err)
	}
	release()
	// As after a crash between writing the record and deleting the bytes.
	if err := errors.Join(os.MkdirAll(info.Path[:strings.LastIndexByte(info.Path, '/')], 0o700), os.WriteFile(info.Path, []byte("CAR"), 0o600)); err != nil {
		t.Fatal(err)
	}
	s = start(t, cfg, &events{})
	u, err := s.server.Lookup(id)
	if err != nil || string(u.Outcome) != `{"new":true}` || u.Path != "" || u.Size != 3 || u.Offset != 3 {
		t.Errorf("%+v, %v", u, err)
	}
	if _, err := os.Stat(info.Path); !os.IsNotExist(err) {
		t.Errorf("the bytes were not deleted: %v", err)
	}
	if res := s.do("PATCH", path, "", "Upload-Offset", "3"); res.StatusCode != 410 {
		t.Errorf("PATCH of a settled archive: %s", res.Status)
	}
	if _, _, err := s.server.Hold(t.Context(), id, "admin"); fault.KindOf(err) != fault.Conflict {
		t.Errorf("settled archive held again: %v", err)
	}
	s.create(6) // the settled archive no longer counts for the quota
	if res := s.do("DELETE", path, ""); res.StatusCode != 204 {
		t.Error(res.Status)
	}
	if _, err := s.server.Lookup(id); fault.KindOf(err) != fault.NotFound {
		t.Error(err)
	}
}

func TestArchivesExpireUnlessHeld(t *testing.T) {
	now := time.Unix(1_700_000_000, 0)
	var at atomic.Int64
	clock := func() time.Time { return now.Add(time.Duration(at.Load())) }
	s := start(t, upload.Config{Expiry: time.Hour, Now: clock, LockWait: 50 * time.Millisecond}, &events{})
	s.create(3, ofArchive...)
	s.archive("CAR")
	_, settled := s.archive("CAR")
	_, held := s.archive("CAR")
	_, release, err := s.server.Hold(t.Context(), settled, "admin")
	if err != nil {
		t.Fatal(err)
	}
	if err := s.server.Settle(settled, json.RawMessage(`{}`)); err != nil {
		t.Fatal(err)
	}
	release()
	_, release, err = s.server.Hold(t.Context(), held, "admin")
	if err != nil {
		t.Fatal(err)
	}
	at.Store(int64(time.Hour + time.Second))
	s.server.Sweep(t.Context())
	if left := s.server.List(); len(left) != 1 || left[0].ID != held {
		t.Errorf("left %+v", left)
	}
	release() // starts the time to expiry again
	s.server.Sweep(t.Context())
	if left := s.server.List(); len(left) != 1 {
		t.Errorf("left %+v", left)
	}
	at.Store(int64(3 * time.Hour))
	s.server.Sweep(t.Context())
	if left := s.server.List(); len(left) != 0 {
		t.Errorf("left %+v", left)
	}
}

func TestArchiveReservesItsSizeTwice(t *testing.T) {
	s := start(t, upload.Config{MinFree: 100, Free: func() (int64, error) { return 1000, nil }}, &events{})
	if res := s.do("POST", "/v1/uploads", "", append([]string{"Upload-Length", "451"}, ofArchive...)...); res.StatusCode != 507 {
		t.Errorf("got %s", res.Status)
	}
	path, id := s.archive(strings.Repeat("x", 400))
	// The fake disk keeps reporting 1000 free bytes. 400 are reserved for the archive's blocks.
	if res := s.do("POST", "/v1/uploads", "", "Upload-Length", "501"); res.StatusCode != 507 {
		t.Errorf("got %s", res.Status)
	}
	_, release, err := s.server.Hold(t.Context(), id, "admin")
	if err != nil {
		t.Fatal(err)
	}
	if err := s.server.Settle(id, json.RawMessage(`{}`)); err != nil {
		t.Fatal(err)
	}
	release()
	s.create(900)
	if res := s.do("HEAD", path, ""); res.Header.Get("Upload-Offset") != fmt.Sprint(400) {
		t.Errorf("%s %v", res.Status, res.Header)
	}
}
