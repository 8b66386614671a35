package api

import (
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/account"
)

func TestTestKeysLeaveExportsToTheTeam(t *testing.T) {
	s := &Server{archives: make(chan struct{}, maxArchives)}
	for _, who := range []account.Caller{{Kind: account.Key, Test: true}, account.AdminCaller()} {
		ctx := account.WithCaller(t.Context(), who)
		for range maxArchives / 2 {
			if _, err := s.acquireArchiveSlot(ctx); err != nil {
				t.Fatalf("%s: %v", who, err)
			}
		}
		if _, err := s.acquireArchiveSlot(ctx); fault.KindOf(err) != fault.TooMany {
			t.Errorf("%s, one more: %v", who, err)
		}
	}
}
