package settings

import (
	"context"
	"net/url"
	"regexp"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/origin/api/setup"
	"github.com/streamgate/streamgate/origin/transfer/backup"
)

// probeStep bounds each request to a bucket that is tested.
const probeStep = 8 * time.Second

var (
	bucketName = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._-]{1,61}[A-Za-z0-9]$`)
	regionName = regexp.MustCompile(`^[a-z0-9-]{0,64}$`)
)

// SetBackups tests a bucket, and then makes backups there. It takes no folder, with which an owner could write anywhere
// on the server.
func (s *Service) SetBackups(ctx context.Context, in setup.BucketEntry) (setup.Detail, error) {
	detail := setup.Detail{}

	edit := func(next *studio.Settings) error {
		if s.file.Backup.URL != "" && !in.Force {
			return errOverridden("the destination of backups (backup.url)")
		}
		if s.file.Backup.KeyFile == "" {
			return fault.New("node/settings.SetBackups", fault.Conflict,
				"backups need a key: the operator must make one with 'streamgate backup key', and set backup.key_file")
		}

		b, err := readBucket(in)
		if err != nil {
			return err
		}

		detail["endpoint"] = b.Endpoint
		detail["bucket"], detail["prefix"] = b.Name, b.Prefix
		err = completeKeys(&b, next.Backups)
		next.Backups = &b
		return err
	}
	test := func(ctx context.Context, c conf.Config) error { return testBucket(ctx, c.Backup) }

	return detail, s.carryOut(ctx, change{edit: edit, test: test, use: s.node.UseBackups})
}

// RemoveBackups deletes the bucket's entry.
func (s *Service) RemoveBackups(ctx context.Context) (setup.Detail, error) {
	edit := func(next *studio.Settings) error {
		if next.Backups == nil {
			return fault.New("node/settings.RemoveBackups", fault.NotFound, "the studio has not set up backups")
		}
		next.Backups = nil
		return nil
	}
	return nil, s.carryOut(ctx, change{edit: edit, use: s.node.UseBackups})
}

// DeclineBackups lets the site sell without backups. It needs no origin.studio_setup.
func (s *Service) DeclineBackups() error { return s.node.Backups().Decline() }

func readBucket(in setup.BucketEntry) (studio.Bucket, error) {
	b := studio.Bucket{Region: strings.ToLower(strings.TrimSpace(in.Region)), Name: strings.TrimSpace(in.Bucket),
		Prefix: strings.Trim(in.Prefix, "/ "), AccessKey: unwrap(in.AccessKey), SecretKey: unwrap(in.SecretKey)}

	switch {
	case !bucketName.MatchString(b.Name):
		return b, invalid("/bucket", "enter only the bucket's name, such as films-backups")
	case !regionName.MatchString(b.Region):
		return b, invalid("/region", "enter the region's code, such as eu-central-1")
	case len(b.AccessKey)+len(b.SecretKey) > maxText:
		return b, invalid("/secret_key", "enter at most %d characters", maxText)
	case len(b.Prefix) > maxText || objects.Check(b.URL()) != nil:
		return b, invalid("/prefix", "enter a folder of letters, digits and hyphens, such as backups/films")
	}

	var err error
	b.Endpoint, err = readEndpoint(in.Endpoint, b.Name)
	return b, err
}

// readEndpoint accepts what providers show: a bare host, or a URL that ends in the bucket's name.
func readEndpoint(text, bucket string) (string, error) {
	text = unwrap(text)
	if text == "" {
		return "", nil
	}
	if !strings.Contains(text, "://") {
		text = "https://" + text
	}

	bad := invalid("/endpoint", "enter the server's address, such as https://s3.example.net")
	u, err := url.Parse(text)
	if err != nil || len(text) > maxText || u.Hostname() == "" || u.User != nil || u.RawQuery != "" {
		return "", bad
	}

	path := strings.Trim(u.Path, "/")
	if (u.Scheme != "https" && u.Scheme != "http") || (path != "" && path != bucket) {
		return "", bad
	}
	return u.Scheme + "://" + strings.ToLower(u.Host), nil
}

// completeKeys gives a new entry the saved keys if it has none. They sign no request to another server or bucket.
func completeKeys(b, saved *studio.Bucket) error {
	keepsKeys := b.AccessKey == "" && b.SecretKey == "" && saved != nil
	switch {
	case keepsKeys && saved.Endpoint == b.Endpoint && saved.Name == b.Name:
		b.AccessKey, b.SecretKey = saved.AccessKey, saved.SecretKey
	case keepsKeys:
		return invalid("/secret_key", "enter both keys again, because the endpoint or the bucket has changed")
	case b.AccessKey == "":
		return invalid("/access_key", "enter the access key")
	case b.SecretKey == "":
		return invalid("/secret_key", "enter the secret key")
	}
	return nil
}

// testBucket writes and reads an object, and checks that the backup key opens the backups that may be there.
func testBucket(ctx context.Context, c conf.Backup) error {
	fail := func(field string, err error) error {
		return invalid(field, "the bucket failed the test, so nothing was changed: %s", hide(fault.Detail(err), c.SecretKey, c.AccessKey))
	}

	if err := backup.CheckPlace(c); err != nil {
		return fault.New("node/settings.testBucket", fault.Conflict, "%s", fault.Detail(err))
	}

	// A bucket that refuses deletions still takes backups. The checks report it when the first one expires.
	if _, err := objects.Probe(ctx, backup.Location(c, nil), probeStep); err != nil {
		return fail(bucketField(err), err)
	}

	_, err := backup.OpenPlace(ctx, c, false, zap.NewNop())
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return fail("/prefix", fault.New("", fault.Invalid, "it has backups that this site cannot use: choose another folder (%s)", fault.Detail(err)))
	}
	return nil
}

// bucketField returns the field that a failed probe most likely concerns.
func bucketField(err error) string {
	switch kind := fault.KindOf(err); {
	case kind == fault.Unauthorized:
		return "/secret_key"
	case strings.Contains(fault.Detail(err), "bucket does not exist"), strings.Contains(fault.Detail(err), "access denied"):
		return "/bucket"
	}
	return "/endpoint"
}
