package origin

import (
	"strings"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/store/storetest"
)

func TestCrashDuringADeletionCausesNoHold(t *testing.T) {
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	db, err := kv.Open(kv.Config{CacheBytes: 1 << 20})
	must(db, err)
	defer db.Close()
	videos, err := catalog.Open(catalog.Config{}, db)
	must(videos, err)
	must(videos.Create(t.Context(), model.Video{ID: "v", Title: "Boat"}))
	must(storetest.Store(t, store.NewKV(db, "blob")).PutBlob(t.Context(), "v", strings.NewReader("film")))
	local := &store.Local{Rows: db, Blobs: db, Exists: catalog.Exists(db), Log: zap.NewNop()}
	must(nil, recordingCatalog{videos, local}.Delete(t.Context(), "v", 1))
	if h, err := local.Open(t.Context()); err != nil || videos.Has("v") || !h.MayDelete() {
		t.Errorf("the content is not removed at the next start: %v", err)
	}
}
