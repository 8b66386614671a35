package kv

import (
	"bytes"
	"fmt"
	"sync"
	"testing"
)

func TestTheSpaceOfDeletedValuesReturnsWithoutFurtherWrites(t *testing.T) {
	const stored, keptEvery = 200, 10 // values of 1 MiB
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	key := func(i int) []byte { return fmt.Append(nil, i) }
	value := func(i int) []byte { return bytes.Repeat([]byte{byte(i)}, 1<<20) }

	cfg := Config{Dir: t.TempDir(), Reserve: 1}
	db, err := Open(cfg)
	must(err)
	films := db.Bucket("films")
	for i := range stored {
		must(films.Put(key(i), value(i)))
	}
	for i := range stored {
		if i%keptEvery != 0 {
			must(films.Delete(key(i)))
		}
	}

	// Commits during the compaction neither fail nor get lost.
	var writer sync.WaitGroup
	done, notes := make(chan struct{}), 0
	writer.Go(func() {
		for ; notes < 100_000; notes++ {
			select {
			case <-done:
				return
			default:
			}
			if err := db.Bucket("notes").Put(key(notes), nil); err != nil {
				t.Error(err)
			}
		}
	})
	r := reclaimer{badgerEngine: db.engine.(*badgerEngine)}
	err = r.compact(t.Context())
	close(done)
	writer.Wait()
	must(err)

	// Badger's collection reads its newest version without a lock, which the race detector reports beside a writer.
	_, err = r.look(t.Context())
	must(err)

	if used, _ := spaceOf(cfg.Dir, "*.vlog"); used > 40<<20 {
		t.Errorf("%d MiB on disk for %d MiB of values", used>>20, stored/keptEvery)
	}
	collectedAt := r.at
	if _, err := r.look(t.Context()); err != nil || r.at != collectedAt {
		t.Errorf("it collects again without new garbage: %v", err)
	}

	must(db.Close())
	db, err = Open(cfg)
	must(err)
	defer db.Close()
	for i := range stored {
		got, _ := db.Bucket("films").Get(key(i))
		if isKept := i%keptEvery == 0; isKept != bytes.Equal(got, value(i)) {
			t.Errorf("value %d has %d bytes", i, len(got))
		}
	}
	for i := range notes {
		_, err := db.Bucket("notes").Get(key(i))
		must(err)
	}
}
