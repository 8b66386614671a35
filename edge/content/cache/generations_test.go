package cache

import (
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"
)

// A reader may give up a generation while the writer uses it or is about to delete it.
func TestWritingContinuesAfterAGenerationIsGivenUp(t *testing.T) {
	s, err := openGenerations(t.TempDir(), 1<<20, 0, func(string) bool { return false }, NewMetrics(prometheus.NewRegistry()), zap.NewNop())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.close)
	put := func(key byte) error {
		_, err := s.put(digestBytes{key}, []byte("block"), "blob")
		return err
	}
	if err := put(1); err != nil {
		t.Fatal(err)
	}
	first := s.newest()
	s.giveUp(first)
	s.deleteOldest(nil)
	if err := s.write(first, digestBytes{2}, []byte("block"), "blob"); err == nil || s.size() != 0 || len(s.entries) != 0 {
		t.Errorf("writing to it: %v, %d bytes, %d entries", err, s.size(), len(s.entries))
	}
	if err := put(3); err != nil || s.newest() == first || s.find(digestBytes{3}) == nil || s.find(digestBytes{1}) != nil {
		t.Errorf("writing the next block: %v", err)
	}
	second := s.newest()
	s.deleteOldest(second)
	if s.newest() != second {
		t.Error("a generation was copied to itself")
	}
}
