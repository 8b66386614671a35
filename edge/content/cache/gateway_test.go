package cache_test

import (
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
)

func TestGatewayServesSegmentsButNoPictures(t *testing.T) {
	src := &source{blocks: map[string][]byte{}}
	segment, picture, away := src.add(t, []byte("segment")), src.add(t, []byte("\xff\xd8\xff\xe0 frame")), src.add(t, []byte("not cached"))
	c := open(t, src, t.TempDir(), 1<<20, 1<<20)
	if err := c.Fill(t.Context(), segment); err != nil {
		t.Fatal(err)
	}
	if err := c.Fill(t.Context(), picture); err != nil {
		t.Fatal(err)
	}
	fetched := src.fetches.Load()
	if has, err := c.Public().Has(t.Context(), segment.CID); !has || err != nil {
		t.Errorf("segment: has %v, %v", has, err)
	}
	if b, err := c.Public().Block(t.Context(), segment.CID); err != nil || string(b) != "segment" {
		t.Errorf("segment: %q, %v", b, err)
	}
	for name, cid := range map[string]string{"a picture": picture.CID, "a block that is not cached": away.CID} {
		if has, err := c.Public().Has(t.Context(), cid); has || err != nil {
			t.Errorf("%s: has %v, %v", name, has, err)
		}
		if _, err := c.Public().Block(t.Context(), cid); fault.KindOf(err) != fault.NotFound {
			t.Errorf("%s: %v, want NotFound", name, err)
		}
	}
	if src.fetches.Load() != fetched {
		t.Error("the gateway made the edge fetch from an origin")
	}
}
