package api

import (
	"context"
	"encoding/json"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
)

// checkTestVideo returns NotFound unless the video was made with a test key.
func (s *Server) checkTestVideo(ctx context.Context, id model.VideoID) error {
	v, err := s.Videos.Get(ctx, id)
	// A live video and an unknown id get the same answer.
	if err == nil && v.Creator != testStudio || err != nil && fault.KindOf(err) == fault.NotFound {
		err = fault.New("origin/api.checkTestVideo", fault.NotFound, "no such video: test keys only see videos that were made with test keys")
	}
	return err
}

// parseGate checks a gate as a creator wrote it, and returns it as it is stored. A test key can only
// name test chains.
func (s *Server) parseGate(ctx context.Context, raw json.RawMessage) (json.RawMessage, error) {
	gate, err := s.cfg.ReadGate(raw)
	if err != nil || !account.CallerOf(ctx).Test || s.cfg.CheckTestGate == nil {
		return gate, err
	}
	return gate, s.cfg.CheckTestGate(gate)
}

// creatorFilter returns the creator whose videos the caller may list, "" for all.
func creatorFilter(ctx context.Context) string {
	if account.CallerOf(ctx).Test {
		return testStudio
	}
	return ""
}
