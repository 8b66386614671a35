package poster_test

import (
	"bytes"
	"context"
	"encoding/json"
	"image"
	"image/color"
	"image/jpeg"
	"image/png"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"

	"github.com/ipfs/go-cid"
	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/media/poster"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/store/storetest"
)

const (
	listed = `{"allow":["0x70997970C51812dc3A010C7d01b50e0d17dc79C8"]}`
	public = `{"public":true}`
)

// origin is an origin with a published video that has a frame and no chosen poster.
type origin struct {
	*poster.Posters
	t     *testing.T
	cat   *catalog.Catalog
	store *store.Store
	frame model.Blob
	draws atomic.Uint32 // number of posters made
}

func open(t *testing.T) *origin {
	t.Helper()
	db, err := kv.Open(kv.Config{})
	must(t, err)
	t.Cleanup(func() { _ = db.Close() })
	h := &origin{t: t}
	h.cat, err = catalog.Open(catalog.Config{}, db)
	must(t, err)
	h.store, err = store.New(store.Config{}, &storetest.Memory{}, store.NewMetrics(prometheus.NewRegistry()))
	must(t, err)
	keys, err := crypt.NewKeys(db.Bucket("key"), bytes.Repeat([]byte{1}, 32))
	must(t, err)
	h.Posters, err = poster.New(poster.Parts{Catalog: h.cat, Blobs: h.store, Setter: h, Keys: keys, Box: h, Log: zap.NewNop()})
	must(t, err)
	h.frame, err = h.store.PutBlob(t.Context(), "v1", bytes.NewReader(checks(7)))
	must(t, err)
	_, err = h.cat.Create(t.Context(), model.Video{ID: "v1", Title: "A film", State: model.Published, Gate: json.RawMessage(listed), Manifest: &model.Manifest{Video: "v1", Poster: &h.frame}})
	must(t, err)
	return h
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// checks draws black and white squares of this size.
func checks(side int) []byte {
	m := image.NewGray(image.Rect(0, 0, 640, 360))
	for y := range 360 {
		for x := range 640 {
			m.SetGray(x, y, color.Gray{uint8(255 * ((x/side + y/side) % 2))})
		}
	}
	var out bytes.Buffer
	_ = jpeg.Encode(&out, m, nil) // a buffer never fails
	return out.Bytes()
}

// Run implements pack.Runner. It makes a different picture each time.
func (h *origin) Run(_ context.Context, j sandbox.Job) error {
	picture, name := checks(20+int(h.draws.Add(1))), j.Args[len(j.Args)-1]
	if filepath.Ext(name) == ".png" {
		m, _ := jpeg.Decode(bytes.NewReader(picture)) // it was just encoded
		var out bytes.Buffer
		_ = png.Encode(&out, m) // a buffer never fails
		picture = out.Bytes()
	}
	return os.WriteFile(filepath.Join(j.Out, name), picture, 0o600)
}

// SetPoster implements poster.Setter.
func (h *origin) SetPoster(ctx context.Context, id model.VideoID, b *model.Blob, _ *model.Frame) (model.Video, error) {
	return h.change(ctx, id, func(v *model.Video) { v.Poster = b })
}

func (h *origin) change(ctx context.Context, id model.VideoID, do func(*model.Video)) (model.Video, error) {
	v, err := h.cat.Get(ctx, id)
	if err != nil {
		return v, err
	}
	do(&v)
	return h.cat.Put(ctx, v)
}

func (h *origin) gate(raw string) {
	h.t.Helper()
	_, err := h.change(h.t.Context(), "v1", func(v *model.Video) { v.Gate = json.RawMessage(raw) })
	must(h.t, err)
}

// shown returns the facts for edges and the CID of the public poster. Edges of the first release
// read the poster from the manifest, so both must be the same.
func (h *origin) shown() (model.PublicVideo, string) {
	h.t.Helper()
	v, err := h.Facts(h.t.Context(), "v1")
	must(h.t, err)
	if v.Poster == nil || v.Manifest.Poster == nil || v.Poster.CID != v.Manifest.Poster.CID {
		h.t.Fatalf("poster %+v, in the manifest %+v", v.Poster, v.Manifest.Poster)
	}
	return v, v.Poster.CID
}

func (h *origin) withheld(text string) bool {
	h.t.Helper()
	out, err := h.Withheld(h.t.Context(), "v1", text)
	must(h.t, err)
	return out
}

func TestPublicPosterOfAGatedVideoIsBlurred(t *testing.T) {
	h := open(t)
	v, blurred := h.shown()
	if blurred == h.frame.CID || v.Still == nil || v.Still.CID != h.frame.CID {
		t.Fatalf("poster for everybody %s, for viewers %+v; the frame is %s", blurred, v.Still, h.frame.CID)
	}
	data, err := h.store.Block(t.Context(), blurred)
	must(t, err)
	m, err := jpeg.Decode(bytes.NewReader(data))
	must(t, err)
	for x := range m.Bounds().Dx() {
		if r, _, _, _ := m.At(x, 90).RGBA(); r>>8 < 90 || r>>8 > 165 {
			t.Fatalf("the squares are visible at %d: %d", x, r>>8)
		}
	}
	if _, again := h.shown(); again != blurred {
		t.Errorf("the poster changed to %s", again)
	}
	h.gate(public)
	if _, now := h.shown(); now != h.frame.CID {
		t.Errorf("public video still has the blurred poster: %s", now)
	}
	h.gate(listed)
	if _, now := h.shown(); now != blurred {
		t.Errorf("gated again: %s", now)
	}
}

func TestFrameIsWithheldUnderAllItsCIDs(t *testing.T) {
	h := open(t)
	_, blurred := h.shown()
	c, err := cid.Decode(h.frame.CID)
	must(t, err)
	names := []string{h.frame.CID, cid.NewCidV1(cid.DagProtobuf, c.Hash()).String(), cid.NewCidV0(c.Hash()).String()}
	for _, name := range names {
		if !h.withheld(name) {
			t.Errorf("%s is not withheld", name)
		}
	}
	if h.withheld(blurred) {
		t.Error("the poster for everybody is withheld")
	}
	h.gate(public)
	for _, name := range names {
		if h.withheld(name) {
			t.Errorf("%s is withheld although the video is public", name)
		}
	}
}

func TestChosenPosterReplacesThePreviousOne(t *testing.T) {
	h := open(t)
	_, blurred := h.shown()
	feed := h.cat.Feed().Last()
	must(t, h.ChoosePicture(t.Context(), "v1", checks(30), nil))
	_, first := h.shown()
	must(t, h.ChoosePicture(t.Context(), "v1", checks(30), nil))
	_, second := h.shown()
	if first == blurred || second == first || h.cat.Feed().Last() != feed+2 {
		t.Errorf("%s, %s, %s; the feed has %d changes", blurred, first, second, h.cat.Feed().Last()-feed)
	}
	if there, err := h.store.Has(t.Context(), first); there || err != nil {
		t.Errorf("the previous poster was not deleted: %v", err)
	}
	must(t, h.Unchoose(t.Context(), "v1"))
	if _, now := h.shown(); now != blurred {
		t.Errorf("poster %s, want %s", now, blurred)
	}
	if err := h.ChoosePicture(t.Context(), "none", checks(30), nil); fault.KindOf(err) != fault.NotFound {
		t.Errorf("unknown video: %v", err)
	}
	if there, err := h.store.Has(t.Context(), h.frame.CID); !there || err != nil {
		t.Errorf("the frame was deleted: %v", err)
	}
}

func TestBlurredPosterIsMadeOnceAndKept(t *testing.T) {
	h := open(t)
	_, blurred := h.shown()
	must(t, h.store.Release(t.Context(), "v1", h.frame)) // a poster that is made again needs the frame
	again, err := poster.New(h.Parts)                    // as after a restart
	must(t, err)
	jpeg, err := again.Poster(t.Context(), "v1")
	must(t, err)
	if want, err := h.store.Block(t.Context(), blurred); err != nil || !bytes.Equal(jpeg, want) {
		t.Errorf("another poster of %d bytes: %v", len(jpeg), err)
	}
	must(t, h.cat.Delete(t.Context(), "v1", 1))
	if _, err := again.Poster(t.Context(), "v1"); fault.KindOf(err) != fault.NotFound {
		t.Errorf("a deleted video has a poster: %v", err)
	}
}

func TestSiteCanShowSharpThumbnailsToEverybodyAndBlurThemAgain(t *testing.T) {
	h := open(t)
	_, err := h.change(t.Context(), "v1", func(v *model.Video) { v.Listed = true })
	must(t, err)

	for _, isSharp := range []bool{false, true, false} {
		_, err := h.cat.EditStorefront(t.Context(), func(s *model.Storefront) { s.SharpThumbnails = isSharp })
		must(t, err)

		facts, poster := h.shown()
		if (poster == h.frame.CID) != isSharp || facts.Blurred == isSharp || h.withheld(h.frame.CID) == isSharp {
			t.Errorf("sharp %t: the facts are %+v, or the gateway disagrees", isSharp, facts)
		}
		list, err := h.Listed(t.Context())
		must(t, err)
		if list[0].Poster.CID != poster || list[0].Blurred == isSharp {
			t.Errorf("sharp %t: the list has %+v", isSharp, list[0])
		}
		light, err := h.Pictures(t.Context(), "v1")
		must(t, err)
		if light.Poster.CID != poster || light.Still.CID != h.frame.CID || light.Version != facts.Version {
			t.Errorf("sharp %t: the pictures are %+v", isSharp, light)
		}
	}
}

func TestUnpublishedVideoHasNoPicturesForEdges(t *testing.T) {
	h := open(t)
	_, err := h.change(t.Context(), "v1", func(v *model.Video) { v.State = model.Packaged })
	must(t, err)

	if _, err := h.Pictures(t.Context(), "v1"); err == nil || fault.KindOf(err) != fault.NotFound {
		t.Errorf("got %v, want NotFound", err)
	}
}
