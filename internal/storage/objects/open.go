package objects

import (
	"cmp"
	"net"
	"net/url"
	"path/filepath"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
)

// DefaultPatience is how long a call is repeated while the server is down or busy.
const DefaultPatience = 2 * time.Minute

// Config says where objects are.
type Config struct {
	// URL is a folder, as /srv/backups or file:///srv/backups, or a bucket:
	//
	//	s3://BUCKET/PREFIX?endpoint=https://s3.example.com&region=eu-west-1
	//
	// Without an endpoint it is a bucket of Amazon S3.
	URL string
	// CredentialsFile has the access key in the format of ~/.aws/credentials. If it is empty, the
	// variables AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN are used.
	CredentialsFile string
	// AccessKey and SecretKey, if they are set, take the place of all other credentials.
	AccessKey, SecretKey string
	// Dialer, if it is set, makes all connections to a bucket's server, so that it can refuse addresses.
	Dialer func(timeout time.Duration, encrypted bool) *net.Dialer
	// Env is the result of conf.AWSVariables. Without an access key, it names the source of temporary credentials.
	Env      map[string]string
	CAFile   string        // PEM, for a server with a private certificate
	Patience time.Duration // 0 for DefaultPatience
	Log      *zap.Logger   // nil for none
	Backups  bool          // it holds backups, for which a suggested lifecycle rule keeps old versions longer
}

// location is a parsed Config.URL.
type location struct {
	folder                           string // empty for a bucket
	bucket, prefix, endpoint, region string
	secure                           bool
}

// Open opens a folder, which it creates, or a bucket, which must exist. It does not connect.
func Open(cfg Config) (Store, error) {
	at, err := parse(cfg.URL)
	if err != nil {
		return nil, err
	}
	if cfg.Log == nil {
		cfg.Log = zap.NewNop()
	}
	cfg.Patience = cmp.Or(cfg.Patience, DefaultPatience)
	if at.folder != "" {
		return openFolder(at.folder)
	}
	return openBucket(at, cfg)
}

// Check returns an error if Open would reject the URL.
func Check(text string) error {
	_, err := parse(text)
	return err
}

func parse(text string) (location, error) {
	const op = "internal/storage/objects.Open"
	bad := func(format string, args ...any) (location, error) {
		return location{}, fault.At(op, fault.Invalid, "url", format, args...)
	}
	if filepath.IsAbs(text) {
		return location{folder: filepath.Clean(text)}, nil
	}
	u, err := url.Parse(text)
	switch {
	case err != nil:
		return bad("the address cannot be parsed: want /FOLDER or s3://BUCKET/PREFIX?endpoint=https://HOST")
	case u.User != nil:
		return bad("the address contains credentials: put them into a file")
	case u.Scheme == "file" && u.Host == "" && filepath.IsAbs(u.Path):
		return location{folder: filepath.Clean(u.Path)}, nil
	case u.Scheme != "s3" || u.Host == "":
		return bad("%.100q: want an absolute path, or s3://BUCKET/PREFIX?endpoint=https://HOST", text)
	}
	at := location{bucket: u.Host, prefix: strings.Trim(u.Path, "/"), secure: true, endpoint: "s3.amazonaws.com"}
	if at.prefix != "" {
		if err := checkName(op, at.prefix); err != nil {
			return location{}, err
		}
		at.prefix += "/"
	}
	query, err := url.ParseQuery(u.RawQuery)
	if err != nil {
		return bad("%.100q: %v", text, err)
	}
	for key, values := range query {
		switch key {
		case "region":
			at.region = values[0]
		case "endpoint":
			e, err := url.Parse(values[0])
			if err != nil || e.Host == "" || (e.Scheme != "https" && e.Scheme != "http") || strings.Trim(e.Path, "/") != "" || e.User != nil {
				return bad("endpoint %.100q: want https://HOST or http://HOST:PORT", values[0])
			}
			at.endpoint, at.secure = e.Host, e.Scheme == "https"
		default:
			return bad("unknown parameter %.40q: want endpoint or region", key)
		}
	}
	return at, nil
}
