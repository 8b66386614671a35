package store_test

import (
	"bytes"
	"sync"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/store"
)

// Blobs that are stored at the same time share transactions. An in-memory database rejects blocks of a whole MiB, so some writes
// fail.
func TestFailedWriteDoesNotAffectOthers(t *testing.T) {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	s, err := store.New(store.Config{Verify: true}, store.NewKV(db, "blob"), store.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}
	var all sync.WaitGroup
	for i := range 200 {
		all.Go(func() {
			size := 100 + i
			if i%20 == 0 {
				size = store.LeafBytes
			}
			data := bytes.Repeat([]byte{byte(i)}, size)
			blob, err := s.PutBlob(t.Context(), model.VideoID("v"), bytes.NewReader(data))
			if size == store.LeafBytes {
				if fault.KindOf(err) != fault.TooLarge {
					t.Errorf("blob %d of a whole MiB: %v, want TooLarge", i, err)
				}
				return
			}
			if err != nil {
				t.Errorf("blob %d: %v", i, err)
				return
			}
			if got, err := s.Block(t.Context(), blob.CID); err != nil || !bytes.Equal(got, data) {
				t.Errorf("blob %d: %d bytes, %v", i, len(got), err)
			}
		})
	}
	all.Wait()
}
