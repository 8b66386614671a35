package objects

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/lifecycle"
	"go.uber.org/zap"
)

// reviewEvery is how often WatchLifecycle reads a bucket's settings.
const reviewEvery = 24 * time.Hour

// suggestedRule is the lifecycle rule for a prefix, as docs/buckets.md explains it.
const suggestedRule = `{"ID":"streamgate","Status":"Enabled","Filter":{"Prefix":%q},"NoncurrentVersionExpiration":{"NoncurrentDays":%d},` +
	`"Expiration":{"ExpiredObjectDeleteMarker":true},"AbortIncompleteMultipartUpload":{"DaysAfterInitiation":1}}`

// contentUndoDays and backupUndoDays are how long the suggested rule keeps deleted objects.
const contentUndoDays, backupUndoDays = 7, 30

// Warning is a setting of a bucket that an operator should change.
type Warning struct {
	Says string
	Fix  string
}

// WatchLifecycle logs a warning now, and once a day until ctx ends, if a bucket's lifecycle rules keep deleted objects for
// ever or delete live ones. It is silent for a folder, and for a bucket that cannot be opened or asked: whoever uses the
// bucket reports that.
func WatchLifecycle(ctx context.Context, cfg Config) {
	for {
		if at, err := parse(cfg.URL); err == nil && at.folder == "" {
			logWarnings(ctx, cfg)
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(reviewEvery):
		}
	}
}

func logWarnings(ctx context.Context, cfg Config) {
	s, err := Open(cfg)
	b, ok := s.(*bucket)
	if err != nil || !ok {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, answerTimeout)
	defer cancel()
	for _, w := range b.review(ctx, b.hasVersions(ctx), cfg.Backups) {
		b.log.Warn("bucket needs other lifecycle rules", zap.String("reason", w.Says), zap.String("fix", w.Fix))
	}
}

// hasVersions reports whether the bucket is known to keep the versions of deleted and replaced objects.
func (b *bucket) hasVersions(ctx context.Context) bool {
	if v, err := b.client.GetBucketVersioning(ctx, b.bucket); err == nil {
		return v.Enabled() || v.Suspended() // which keeps the versions that it has
	}
	// A key that may not read the setting still sees an object's version.
	for o := range b.client.ListObjectsIter(ctx, b.bucket, minio.ListObjectsOptions{Prefix: b.prefix, Recursive: true, MaxKeys: 1}) {
		if o.Err != nil {
			break
		}
		info, err := b.client.StatObject(ctx, b.bucket, o.Key, minio.StatObjectOptions{})
		return err == nil && info.VersionID != "" && info.VersionID != "null"
	}
	return false
}

// review compares the bucket's lifecycle rules with what the objects below its prefix need.
func (b *bucket) review(ctx context.Context, versions, backups bool) (out []Warning) {
	days := contentUndoDays
	if backups {
		days = backupUndoDays
	}
	add := "add this lifecycle rule (docs/buckets.md): " + fmt.Sprintf(suggestedRule, b.prefix, days)
	config, err := b.client.GetBucketLifecycle(ctx, b.bucket)
	switch code := minio.ToErrorResponse(err).Code; {
	case err == nil:
	case code == "NoSuchLifecycleConfiguration":
		config = &lifecycle.Configuration{}
	case versions && ctx.Err() == nil:
		return []Warning{{Fix: "allow s3:GetLifecycleConfiguration, or check the rules yourself; if none expires old versions, " + add,
			Says: fmt.Sprintf("%s has versions, and its lifecycle rules cannot be read (%s): without a rule, deleted objects stay for ever", b, cmp.Or(code, "no response"))}}
	default:
		return nil
	}
	expires := false
	for _, r := range config.Rules {
		f := r.RuleFilter
		prefix := cmp.Or(r.Prefix, f.Prefix, f.And.Prefix)
		if r.Status != "Enabled" || f.Tag.Key != "" || len(f.And.Tags) > 0 { // our objects have no tags
			continue
		}
		all := strings.HasPrefix(b.prefix, prefix)
		if (all || strings.HasPrefix(prefix, b.prefix)) && (r.Expiration.Days > 0 || !r.Expiration.IsDateNull()) {
			out = append(out, Warning{Says: fmt.Sprintf("the lifecycle rule %q of %s deletes objects by age, even those that are still in use", r.ID, b),
				Fix: "remove the rule's Expiration by days or date, or limit the rule to another prefix"})
		}
		bySize := f.ObjectSizeLessThan+f.ObjectSizeGreaterThan+f.And.ObjectSizeLessThan+f.And.ObjectSizeGreaterThan > 0
		// A rule that retains the newest old versions never expires the only version of a deleted object.
		if old := r.NoncurrentVersionExpiration; all && !bySize && old.NoncurrentDays > 0 && old.NewerNoncurrentVersions == 0 {
			expires = true
		}
	}
	if versions && !expires {
		out = append(out, Warning{Fix: add,
			Says: fmt.Sprintf("%s has versions, and no lifecycle rule expires old ones: deleted objects stay readable and billed for ever", b)})
	}
	return out
}
