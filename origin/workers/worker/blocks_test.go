package worker

import (
	"bytes"
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"

	"pgregory.net/rapid"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

func TestPartsCoverTheSourceAndShowWhereItIsReadOn(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		here := rapid.SliceOfN(rapid.Bool(), 1, 4*wide).Draw(t, "here")
		zoom := rapid.IntRange(-1, 3).Draw(t, "zoom")
		at := 0
		for _, p := range layout(here, zoom) {
			if p.from != at || p.len() < 1 {
				t.Fatalf("part %v after block %d", p, at)
			}
			for _, h := range here[p.from:p.to] {
				if h != p.here {
					t.Fatalf("part %v has blocks of both kinds", p)
				}
			}
			exact := p.from == 0 || here[p.from-1] || p.from/wide == zoom
			if !p.here && (p.len() > wide || exact && p.len() > 1) {
				t.Fatalf("part %v is too long", p)
			}
			at = p.to
		}
		if at != len(here) {
			t.Fatalf("%d of %d blocks", at, len(here))
		}
	})
}

// upload is a file at the origin.
type upload struct {
	data []byte
	sent int64
}

func newUpload() *upload {
	u := &upload{data: make([]byte, 20*minBlock+777)}
	_, _ = rand.NewChaCha8([32]byte{}).Read(u.data)
	return u
}

func (u *upload) open(_ context.Context, want span[int64]) (io.ReadCloser, error) {
	u.sent += want.len()
	return io.NopCloser(bytes.NewReader(u.data[want.from:want.to])), nil
}

func (u *upload) taken(t *testing.T) *source {
	t.Helper()
	s := newSourceCache(filepath.Join(t.TempDir(), "cache"), 1<<30)
	src, err := s.take("a", int64(len(u.data)))
	if err != nil {
		t.Fatal(err)
	}
	return src
}

func TestNothingIsFetchedTwice(t *testing.T) {
	u := newUpload()
	src := u.taken(t)
	for _, want := range []span[int]{{3, 5}, {4, 9}, {18, 21}, {0, 10}, src.whole()} {
		if err := src.fetch(t.Context(), want, u.open); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(src.file())
	if err != nil || !bytes.Equal(got, u.data) {
		t.Errorf("the file differs, %v", err)
	}
	if u.sent != int64(len(u.data)) {
		t.Errorf("fetched %d of %d bytes", u.sent, len(u.data))
	}
}

func TestDeletedSourceIsNotFilledUpWithZeros(t *testing.T) {
	u := newUpload()
	src := u.taken(t)
	if err := src.fetch(t.Context(), span[int]{0, 5}, u.open); err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(src.file()); err != nil {
		t.Fatal(err)
	}
	for _, want := range []span[int]{{0, 5}, src.whole()} {
		if err := src.fetch(t.Context(), want, u.open); fault.KindOf(err) != fault.Unavailable {
			t.Errorf("blocks %v: %v", want, err)
		}
	}
	src.release()
	src, err := src.cache.take("a", src.bytes)
	if err != nil {
		t.Fatal(err)
	}
	if err := src.fetch(t.Context(), src.whole(), u.open); err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile(src.file()); err != nil || !bytes.Equal(got, u.data) {
		t.Errorf("the file differs, %v", err)
	}
}

func TestInterruptedFetchGoesOn(t *testing.T) {
	u := newUpload()
	src := u.taken(t)
	calls := 0
	synctest.Test(t, func(t *testing.T) { // it waits before it goes on
		err := src.fetch(t.Context(), span[int]{2, 8}, func(ctx context.Context, want span[int64]) (io.ReadCloser, error) {
			body, err := u.open(ctx, want)
			if calls++; calls == 1 {
				return io.NopCloser(io.MultiReader(io.LimitReader(body, 2*minBlock+5), iotest.ErrReader(errors.New("cut off")))), err
			}
			if want.from != 4*minBlock {
				t.Errorf("goes on at %d", want.from)
			}
			return body, err
		})
		if err != nil || calls != 2 {
			t.Errorf("%d calls, %v", calls, err)
		}
	})
	got, err := os.ReadFile(src.file())
	if err != nil || !bytes.Equal(got[2*minBlock:8*minBlock], u.data[2*minBlock:8*minBlock]) {
		t.Errorf("the blocks differ, %v", err)
	}
}

// greedy is an ffmpeg that reads the second part of a source, but not in its rehearsal.
type greedy struct{ missed int }

func (g *greedy) Run(ctx context.Context, j sandbox.Job) error {
	if j.Out == "" {
		return nil
	}
	if _, err := os.ReadFile(filepath.Join(j.Source, strconv.Itoa(1))); err == nil {
		g.missed++ // and finishes as if nothing had happened
	}
	return nil
}

func TestRunThatReadsAMissingPartIsVoid(t *testing.T) {
	u := newUpload()
	src := u.taken(t)
	plan := model.Plan{Source: model.Source{Duration: time.Hour, FrameNum: 25, FrameDen: 1}, GOP: 50}
	tk := &task{}
	tk.Plan, tk.Chunk = plan, model.Chunk{Count: 50}
	g := &greedy{}
	p := newPartial(g, src, tk, u.open, 1)
	if err := p.show(t.Context(), span[int]{0, 1}); err != nil {
		t.Fatal(err)
	}
	run := sandbox.Job{Out: t.TempDir(), Args: []string{"-protocol_whitelist", "file", "-i", sandbox.SourcePath}}
	voided := 0
	for {
		err := p.Run(t.Context(), run)
		if err == nil {
			break
		}
		if !errors.Is(err, errMissing) {
			t.Fatal(err)
		}
		voided++
	}
	if voided == 0 || voided != g.missed {
		t.Errorf("%d runs are void, %d read a missing part", voided, g.missed)
	}
}
