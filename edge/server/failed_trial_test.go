package server_test

import (
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestFailedTrialCutsResponsesAndALaterPassServesAgain(t *testing.T) {
	for protocol := range protocols {
		t.Run(protocol, func(t *testing.T) {
			h := start(t)
			resp := h.stall(protocol)
			h.enter(model.TrialFailed)
			h.wantCut(resp)
			h.enter(model.TrialPassed)
			if got := h.do(h.client(protocol), "GET", play("720p/0.m4s"), ""); got.status != 200 {
				t.Errorf("after the trial has passed: %+v", got)
			}
		})
	}
}
