//go:build !edge

package doctor

import (
	"context"
	"slices"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

func checkOrigin(ctx context.Context, c conf.Config) []cli.Finding {
	return slices.Concat([]cli.Finding{checkFFmpeg(ctx), checkFFprobe(), checkSandbox(ctx),
		checkSecret("admin token", c.Origin.AdminTokenFile), checkSecret("master key", c.Origin.MasterKeyFile),
		checkPublicCertificate("origin certificate", c, c.Origin.TLS), checkPort("origin port", c.Origin.Addr, false), checkAudit(c.Origin.AuditKeep)},
		checkStorage(ctx, c, answerWithin), checkBackupsOn(c.Backup))
}

// checkBackupsOn warns of an origin without backups. checkStorage checks the place of those that are on.
func checkBackupsOn(b conf.Backup) []cli.Finding {
	if b.URL != "" {
		return nil
	}
	return []cli.Finding{warn("backups", "set backup.url and backup.key_file (docs/runbooks/restore.md)", "backups are off")}
}

// checkAudit warns unless the operator has chosen how long audit lines are kept.
func checkAudit(keep conf.Retention) cli.Finding {
	switch {
	case keep == "":
		return warn("audit log", conf.AuditKeepAdvice, "grows without limit, because origin.audit_keep is not set")
	case keep.Duration() == 0:
		return good("audit log", "kept forever")
	}
	return good("audit log", "kept for %s", keep)
}

// checkWorker checks what transcoding needs.
func checkWorker(ctx context.Context) []cli.Finding {
	return []cli.Finding{checkFFmpeg(ctx), checkSandbox(ctx)}
}

// checkSandbox starts what isolates ffmpeg from the origin.
func checkSandbox(ctx context.Context) cli.Finding {
	box, err := sandbox.New(ctx, sandbox.NewMetrics(nil))
	if err != nil {
		return bad("sandbox", sandbox.Remedy, "%v", err)
	}
	if why := box.Why(); why != nil {
		return good("sandbox", "%s, because this machine does not allow more: %v", box.Isolation(), why)
	}
	return good("sandbox", "%s", box.Isolation())
}
