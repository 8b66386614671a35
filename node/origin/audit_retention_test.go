package origin

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/origin/catalog"
)

func TestOriginWarnsUntilAuditRetentionIsChosen(t *testing.T) {
	for keep, want := range map[conf.Retention]struct{ warnings, services int }{"": {1, 0}, "forever": {0, 0}, conf.DefaultAuditKeep: {0, 1}} {
		core, logged := observer.New(zap.WarnLevel)
		r := &role{Base: &node.Base{Log: zap.New(core)}}
		r.Conf.Origin.AuditKeep = keep
		r.limitAudit()
		if logged.FilterMessageSnippet("origin.audit_keep").Len() != want.warnings || len(r.parts.Checks) != want.warnings || len(r.parts.Services) != want.services {
			t.Errorf("%q: logged %v, %d checks, %d services", keep, logged.All(), len(r.parts.Checks), len(r.parts.Services))
		}
		for _, check := range r.parts.Checks {
			if got := check(); len(got) != 1 || !got[0].Warning || !strings.Contains(got[0].Fix, "origin.audit_keep") {
				t.Errorf("%q: %+v", keep, got)
			}
		}
	}
}

func TestAuditLinesOutlastAHold(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, err := kv.Open(kv.Config{CacheBytes: 1 << 20})
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		r := &role{Base: &node.Base{Log: zap.NewNop()}}
		if r.catalog, err = catalog.Open(catalog.Config{}, db); err != nil {
			t.Fatal(err)
		}
		if err := r.catalog.Append(t.Context(), catalog.Line{Action: "gate.set"}); err != nil {
			t.Fatal(err)
		}
		var released atomic.Bool
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		go r.trimAudit(ctx, time.Minute, released.Load)
		for _, want := range []int{1, 0} {
			time.Sleep(3*auditTrimEvery - time.Second)
			if page, err := r.catalog.Lines(ctx, catalog.LineQuery{Action: "gate.set"}); err != nil || len(page.Lines) != want {
				t.Errorf("released %v: %d lines, want %d: %v", released.Load(), len(page.Lines), want, err)
			}
			released.Store(true)
		}
	})
}
