package origin

import (
	"context"
	"encoding/json"
	"maps"
	"testing"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/catalog"
)

type countingAuditor struct {
	api.Auditor
	lines *int
}

func (c countingAuditor) Append(_ context.Context, lines ...catalog.Line) error {
	*c.lines += len(lines)
	return nil
}

func TestLogNamesChangesButNoPeople(t *testing.T) {
	core, log := observer.New(zap.InfoLevel)
	kept := 0
	err := changeLog{countingAuditor{lines: &kept}, zap.New(core), func() {}}.Append(t.Context(),
		catalog.Line{Actor: "admin", Action: "member.remove", Outcome: "done", Wallet: "0xada", Detail: json.RawMessage(`{"member":"m1","member_name":"Ada","wallet":"0xada"}`)},
		catalog.Line{Actor: "key:k1", Action: "video.delete", Outcome: "forbidden", Video: "v1"},
		catalog.Line{Actor: "key:k1", Action: "viewer.session", Outcome: "done", Session: "s1"})
	want := map[string]any{"action": "member.remove", "actor": "admin", "of_member": "m1"}
	if lines := log.All(); err != nil || kept != 3 || len(lines) != 1 || !maps.Equal(lines[0].ContextMap(), want) {
		t.Errorf("%v; %d audit lines, log %v", err, kept, lines)
	}
}
