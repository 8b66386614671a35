package leaks_test

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/leaks"
)

// origin has a traced and a plain video. Its probe never ends unless the copy is text.
type origin struct {
	leaks.Catalog
	*leaks.Service
	t   *testing.T
	dir string
}

func (*origin) Get(_ context.Context, id model.VideoID) (model.Video, error) {
	return model.Video{Manifest: &model.Manifest{Traced: id == "traced"}}, nil
}

func (*origin) EarlierFiles(context.Context, model.Video) ([]catalog.EarlierFile, error) {
	return nil, nil
}

type prober struct{}

func (prober) Run(ctx context.Context, path string) (model.Source, error) {
	if text, _ := os.ReadFile(path); string(text) == "hello" {
		return model.Source{}, fault.New("probe", fault.Unsupported, "the file is text")
	}
	<-ctx.Done()
	return model.Source{}, ctx.Err()
}

func atOrigin(t *testing.T, test func(*origin)) {
	synctest.Test(t, func(t *testing.T) {
		o := &origin{t: t, dir: t.TempDir()}
		noError(t, os.WriteFile(filepath.Join(o.dir, "left by a crash"), nil, 0o600))
		room := func(_ context.Context, size int64) error {
			if size > 100 {
				return fault.New("room", fault.TooLarge, "too large")
			}
			return nil
		}
		var err error
		o.Service, err = leaks.New(leaks.Config{Dir: o.dir, Catalog: o, Prober: prober{}, Room: room, Log: zap.NewNop()})
		noError(t, err)
		ctx, stop := context.WithCancel(t.Context())
		var running sync.WaitGroup
		running.Go(func() { _ = o.Run(ctx) })
		test(o)
		stop()
		running.Wait()
		o.wantCopies(0)
	})
}

func (o *origin) start(size int64) string {
	o.t.Helper()
	trace, err := o.Start(o.t.Context(), "traced", size, "admin")
	noError(o.t, err)
	return trace.ID
}

func (o *origin) send(id string, offset int64, piece string) error {
	_, err := o.Receive("traced", id, offset, strings.NewReader(piece))
	return err
}

func (o *origin) want(id, state, detail string) {
	o.t.Helper()
	synctest.Wait()
	if got, err := o.Service.Get("traced", id); err != nil || got.State != state || !strings.Contains(got.Detail, detail) {
		o.t.Errorf("%+v, %v; want %s, %q", got, err, state, detail)
	}
}

func (o *origin) wantCopies(n int) {
	o.t.Helper()
	if have, _ := os.ReadDir(o.dir); len(have) != n {
		o.t.Errorf("%v on disk, want %d copies", have, n)
	}
}

func (o *origin) wantKind(err error, kind fault.Kind) {
	o.t.Helper()
	if err == nil || fault.KindOf(err) != kind {
		o.t.Errorf("%v, want %v", err, kind)
	}
}

func TestPiecesMayBeRepeatedButLeaveNoGapAndNoExcess(t *testing.T) {
	atOrigin(t, func(o *origin) {
		id := o.start(5)
		noError(o.t, o.send(id, 0, "he"), o.send(id, 0, "hel"))
		o.wantKind(o.send(id, 4, "o"), fault.Conflict)
		o.wantKind(o.send(id, 3, "lo, world"), fault.TooLarge)
		o.want(id, leaks.Receiving, "")
		noError(o.t, o.send(id, 3, "lo"), o.send(id, 3, "lo"))
		o.want(id, leaks.Failed, "the file is text")
		o.wantCopies(0)

		_, err := o.Service.Get("plain", id)
		o.wantKind(err, fault.NotFound)
		time.Sleep(time.Hour + time.Second)
		_, err = o.Service.Get("traced", id)
		o.wantKind(err, fault.NotFound)
	})
}

func TestTracesTakeTurnsAndLeaveNoCopyHoweverTheyEnd(t *testing.T) {
	atOrigin(t, func(o *origin) {
		ctx := o.t.Context()
		for video, refused := range map[model.VideoID]fault.Kind{"plain": fault.Conflict, "traced": fault.TooLarge} {
			_, err := o.Start(ctx, video, 101, "admin")
			o.wantKind(err, refused)
		}
		first, second, abandoned := o.start(1), o.start(1), o.start(1)
		o.start(1)
		_, err := o.Start(ctx, "traced", 1, "admin")
		o.wantKind(err, fault.TooMany)

		noError(o.t, o.send(first, 0, "a"))
		o.want(first, leaks.Reading, "")
		noError(o.t, o.send(second, 0, "b"))
		o.want(second, leaks.Waiting, "")
		noError(o.t, o.Delete(ctx, "traced", first))
		o.wantCopies(3)
		o.want(second, leaks.Reading, "")

		time.Sleep(6 * time.Minute)
		o.want(abandoned, leaks.Failed, "for 5 minutes")
		o.wantCopies(1)
	})
}

func TestAPieceStopsArrivingWhenItsTraceIsCancelled(t *testing.T) {
	atOrigin(t, func(o *origin) {
		id := o.start(100)
		piece, sender := io.Pipe()
		go func() {
			_, err := o.Receive("traced", id, 0, piece)
			piece.CloseWithError(err)
		}()
		synctest.Wait()
		noError(o.t, o.Delete(o.t.Context(), "traced", id))
		sent := 0
		for ; sent < 100; sent++ {
			if _, err := sender.Write([]byte{0}); err != nil {
				break
			}
		}
		if sent > 1 {
			o.t.Errorf("%d bytes were taken after the end", sent)
		}
	})
}

func TestRepeatedPiecesKeepNoTraceAlive(t *testing.T) {
	atOrigin(t, func(o *origin) {
		id := o.start(5)
		for range 3 {
			noError(o.t, o.send(id, 0, "he"))
			time.Sleep(2 * time.Minute)
		}
		o.want(id, leaks.Failed, "for 5 minutes")
	})
}
