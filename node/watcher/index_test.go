package watcher

import (
	"context"
	"errors"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/process/lifecycle"
)

func TestFailedIndexDoesNotStopTheNode(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	reported := make(chan error, 1)
	group := lifecycle.NewGroup(zap.NewNop(), time.Second)
	group.Go("index", survive(func(context.Context) error { return errors.New("the index is corrupt") }, func(err error) { reported <- err }))
	ended := make(chan error, 1)
	go func() { ended <- group.Run(ctx) }()
	if err := <-reported; err == nil {
		t.Error("the failure was not reported")
	}
	select {
	case err := <-ended:
		t.Fatalf("the node stopped: %v", err)
	case <-time.After(50 * time.Millisecond):
	}
	stop()
	if err := <-ended; err != nil {
		t.Errorf("the node stopped with %v", err)
	}
}
