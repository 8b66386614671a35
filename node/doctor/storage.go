//go:build !edge

package doctor

import (
	"context"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
)

// checkStorage checks an origin's shared database, content and backups at the same time, so that silent servers cost one
// timeout. Within bounds each request to a bucket.
func checkStorage(ctx context.Context, c conf.Config, within time.Duration) []cli.Finding {
	var database, content, backups []cli.Finding
	var all sync.WaitGroup
	if c.Origin.DatabaseFile != "" {
		all.Go(func() { database = checkDatabase(ctx, c, within) })
	}
	if c.Origin.Content.URL != "" {
		all.Go(func() {
			content = location{Content: c.Origin.Content, use: "content", setting: "origin.content"}.check(ctx, within)
		})
	}
	if b := c.Backup; b.URL != "" {
		at := conf.Content{URL: b.URL, CredentialsFile: b.CredentialsFile, CAFile: b.CAFile}
		all.Go(func() {
			backups = location{Content: at, use: "backup", setting: "backup", mayRetain: true, entered: b}.check(ctx, within)
		})
	}
	all.Wait()
	return slices.Concat(database, content, backups)
}

// location is a bucket or a folder that an origin uses.
type location struct {
	conf.Content
	use       string      // for the names of findings
	setting   string      // the section of the configuration
	entered   conf.Backup // has the keys and the guard of a bucket from the studio
	mayRetain bool        // the origin works even if objects cannot be replaced or deleted
}

func (l location) isFolder() bool { return filepath.IsAbs(l.URL) || strings.HasPrefix(l.URL, "file:") }

// isMissingFolder reports whether it is a folder that does not exist yet.
func (l location) isMissingFolder() bool {
	if !l.isFolder() {
		return false
	}
	dir := l.URL
	if u, err := url.Parse(dir); err == nil && u.Scheme == "file" {
		dir = u.Path
	}
	_, err := os.Stat(dir)
	return os.IsNotExist(err)
}

func (l location) check(ctx context.Context, within time.Duration) []cli.Finding {
	what := l.use + " bucket"
	if l.isFolder() {
		what = l.use + " folder"
	}
	r, err := objects.Probe(ctx, objects.Config{URL: l.URL, CredentialsFile: l.CredentialsFile, CAFile: l.CAFile, Env: conf.AWSVariables(),
		AccessKey: l.entered.AccessKey, SecretKey: l.entered.SecretKey, Dialer: l.entered.Dialer(), Backups: l.use == "backup"}, within)
	var f cli.Finding
	switch {
	case err != nil:
		f = bad(what, l.remedy(err), "%s", fault.Detail(err))
	case r.Refused != nil && l.mayRetain:
		f = warn(what, "allow deletions, or accept that expired backups stay until their retention ends", "%s", fault.Detail(r.Refused))
	case r.Refused != nil:
		f = bad(what, "allow replacing and deleting objects; to protect content, use versions or Object Lock (docs/buckets.md)", "%s", fault.Detail(r.Refused))
	default:
		f = good(what, "%s", r.Says)
	}
	out := []cli.Finding{f}
	for _, w := range r.Warnings {
		out = append(out, warn(l.use+" lifecycle", w.Fix, "%s", w.Says))
	}
	return out
}

// remedy says how to fix a failed probe.
func (l location) remedy(err error) string {
	switch kind := fault.KindOf(err); {
	case l.entered.Guard != nil:
		return "repair the bucket, or enter it again under Setup in the studio"
	case l.isFolder():
		return "give the node's user write access and free space there, or set " + l.setting + ".url to another folder"
	case kind == fault.Forbidden:
		return "allow s3:ListBucket, s3:GetObject, s3:PutObject and s3:DeleteObject for this prefix (docs/buckets.md)"
	case kind == fault.Unauthorized:
		return "correct " + l.setting + ".credentials_file, or the AWS_* variables; run doctor with the node's variables"
	case kind == fault.Unavailable:
		return "check the endpoint in " + l.setting + ".url, and that this machine may connect to it; for a private CA also " + l.setting + ".ca_file"
	}
	return "check the bucket, endpoint and region in " + l.setting + ".url, and " + l.setting + ".credentials_file or the AWS_* variables"
}
