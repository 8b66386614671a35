package objects

import (
	"context"
	"net"
	"net/http"
	"time"
)

// SetStall sets how long a body may make no progress.
func SetStall(s Store, d time.Duration) { s.(*bucket).stall = d }

// SetClock sets the clock by which temporary credentials expire.
func SetClock(s Store, now func() time.Time) { s.(*bucket).temporary.now = now }

// SetIssuerDialer sets how the source of temporary credentials is reached.
func SetIssuerDialer(s Store, dial func(ctx context.Context, network, address string) (net.Conn, error)) {
	s.(*bucket).temporary.client.Transport.(*http.Transport).DialContext = dial
}

// SourceURL returns the endpoint that variables name for a bucket. It makes no request.
func SourceURL(bucket string, env map[string]string) (string, error) {
	at, err := parse(bucket)
	if err != nil {
		return "", err
	}
	s, err := sourceFor(at, env)
	if err != nil {
		return "", err
	}
	return s.url.String(), nil
}

// LogWarnings is one round of WatchLifecycle.
var LogWarnings = logWarnings
