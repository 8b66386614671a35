package origin

import (
	"context"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/obs/health"
)

const (
	auditTrimEvery = time.Minute
	// auditTrimPause separates batches, so that a backlog of years leaves the database time for other work.
	auditTrimPause = 50 * time.Millisecond
)

// limitAudit applies origin.audit_keep, or warns that it is not set.
func (r *role) limitAudit() {
	keep := r.Conf.Origin.AuditKeep
	if keep == "" {
		warning := health.Reason{Code: "audit-unlimited", Warning: true, Says: "the audit log grows without limit, because origin.audit_keep is not set", Fix: conf.AuditKeepAdvice}
		r.Log.Warn(warning.Says, zap.String("fix", warning.Fix))
		r.parts.AddCheck(func() []health.Reason { return []health.Reason{warning} })
	}
	if keep.Duration() > 0 {
		r.parts.AddService("retention of the audit log", func(ctx context.Context) error {
			r.trimAudit(ctx, keep.Duration(), r.history.MayDelete)
			return nil
		})
	}
}

// trimAudit deletes old audit lines whenever mayDelete allows it, until ctx ends.
func (r *role) trimAudit(ctx context.Context, keep time.Duration, mayDelete func() bool) {
	wait := func(d time.Duration) bool {
		select {
		case <-time.After(d):
			return true
		case <-ctx.Done():
			return false
		}
	}
	for more := true; more; more = wait(auditTrimEvery) {
		n, err := r.catalog.TrimAudit(ctx, keep, "node/"+string(r.Conf.Node.Name), func() bool { return wait(auditTrimPause) && mayDelete() })
		if n > 0 {
			r.Log.Debug("old audit lines deleted", zap.Int("lines", n), zap.Duration("keep", keep))
		}
		if err != nil && ctx.Err() == nil {
			r.Log.Warn("old audit lines not deleted", zap.Error(err))
		}
	}
}
