//go:build !edge

package doctor

import (
	"context"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/node/damage"
	"github.com/streamgate/streamgate/origin/account/oidc"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
)

func checkOrigin(ctx context.Context, c conf.Config) []cli.Finding {
	return slices.Concat([]cli.Finding{checkFFmpeg(ctx), checkFFprobe(), checkSandbox(ctx),
		checkSecret("admin token", c.Origin.AdminTokenFile), checkSecret("master key", c.Origin.MasterKeyFile),
		checkPublicCertificate("origin certificate", c, c.Origin.TLS), checkPort("origin port", c.Origin.Addr, false),
		checkAudit(c.Origin.AuditKeep), checkCustomersPasskeys(ctx, c), checkStudioPasskeys(c.Origin)},
		checkStorage(ctx, c, answerWithin), checkBackupsOn(c), checkOriginSettings(c), checkIngest(c.Origin),
		checkAV1(ctx, c.Origin), checkPayments(ctx, c), checkMail(ctx, c.Origin), checkSSO(ctx, c.Origin))
}

func checkAV1(ctx context.Context, c conf.Origin) []cli.Finding {
	if !c.AV1 {
		return nil
	}
	box, err := sandbox.New(ctx, sandbox.NewMetrics(nil))
	if err != nil {
		return nil // checkSandbox reports it
	}
	encoder, err := encode.AV1Encoder(ctx, box)
	if err != nil {
		return []cli.Finding{warn("AV1", ffmpegMend, "videos get only H.264: %s", fault.Detail(err))}
	}
	return []cli.Finding{good("AV1", "%s", encoder)}
}

func checkIngest(c conf.Origin) (found []cli.Finding) {
	if c.RTMPAddr != "" {
		found = append(found, checkPort("RTMP port", c.RTMPAddr, false))
	}
	if c.RTMPSAddr != "" {
		found = append(found, checkPort("RTMPS port", c.RTMPSAddr, false))
	}
	return found
}

// checkOriginSettings is checkSettings for an origin.
func checkOriginSettings(c conf.Config) []cli.Finding {
	const masterKeyBytes = 32
	var r refusals
	o := c.Origin
	r.add("origin.preset", errorOf(encode.New(encode.Config{Preset: o.Preset}, &sandbox.Box{})))
	for _, recipient := range o.KeyRecipients {
		r.add("origin.key_recipients", crypt.CheckRecipient(recipient))
	}
	r.add("origin.sso", errorOf(oidc.New(oidc.Config{SSO: o.SSO})))
	r.secret("origin.master_key_file", o.MasterKeyFile, func([]byte) error {
		return errorOf(conf.ReadSecret(o.MasterKeyFile, masterKeyBytes))
	})
	r.file("origin.claims.key_file", o.Claims.KeyFile, func(key []byte) error {
		return errorOf(operator.KeyFromHex(strings.TrimSpace(string(key))))
	})

	if c.Backup.URL != "" {
		r.file("backup.key_file", c.Backup.KeyFile, func([]byte) error { return nil })
	}
	if o.Mail.Server != "" {
		r.add("origin.mail", errorOf(relay.New(o)))
	}
	r.file("cluster.ca_key_file", c.Cluster.CAKey, func(key []byte) error {
		authorities, _ := textfile.ReadFile(c.Cluster.TLS.CA) // checkCertificate reports it
		return errorOf(tlsutil.LoadIssuer(authorities, key))
	})
	return r
}

// checkBackupsOn warns of an origin without backups. checkStorage checks the place of those that are on.
func checkBackupsOn(c conf.Config) []cli.Finding {
	b := c.Backup
	if b.URL != "" {
		return nil
	}
	if c.Origin.StudioSetup && b.KeyFile != "" {
		return []cli.Finding{warn("backups", "enter a bucket under Setup in the studio, or set backup.url (docs/runbooks/restore.md)",
			"backups are off")}
	}

	missing := "backup.url"
	if b.KeyFile == "" {
		missing += " and backup.key_file"
	}
	return []cli.Finding{warn("backups", "set "+missing+" (docs/runbooks/restore.md)", "backups are off")}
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

// damagedUploads returns what an origin logs when it opens its uploads. Shared origins fetch theirs from the bucket.
func damagedUploads(c conf.Config) (found damage.Problems) {
	if !c.Has(model.OriginRole) || c.Origin.DatabaseFile != "" {
		return nil
	}

	reasons := upload.Damaged(filepath.Join(c.Node.DataDir, "uploads"))
	for _, path := range slices.Sorted(maps.Keys(reasons)) {
		found = append(found, damage.Problem{Path: path, Reason: reasons[path], Outcome: damage.Warns, Section: "uploads"})
	}
	return found
}
