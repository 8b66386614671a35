package origins

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"os"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/test/harness"
)

// trusting returns an HTTP client that trusts the cluster's CA.
func trusting(s *site) *http.Client {
	pem, err := os.ReadFile(s.authority.CAFile())
	if err != nil {
		s.t.Error(err)
	}
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(pem)
	return &http.Client{Timeout: 40 * time.Second, Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS13}}}
}

// wallet makes a wallet for a viewer.
func wallet(s *site) harness.Wallet {
	k, err := operator.NewKey()
	if err != nil {
		s.t.Fatal(err)
	}
	return harness.Wallet{Address: evm.Checksum(k.Address()), Key: k.Hex()}
}

// buffer is how much a viewer has loaded ahead, as the watch page does.
const buffer = 10 * time.Second

// viewer plays a video in real time, again and again, each time with a new login and session.
type viewer struct {
	*site
	name   string
	video  model.VideoID
	wallet *harness.Wallet // nil for a public video
	http   *http.Client

	mu       sync.Mutex // guards the rest
	empty    time.Time  // when the buffer runs out
	segments int
	logins   int
	stalls   []time.Duration
	last     error
}

// watch plays until ctx ends.
func (v *viewer) watch(ctx context.Context) {
	defer v.http.CloseIdleConnections()
	for ctx.Err() == nil {
		if err := v.play(ctx); err != nil && ctx.Err() == nil {
			v.mu.Lock()
			v.last = err
			v.mu.Unlock()
			pause(ctx, 300*time.Millisecond)
		}
	}
}

// signIn signs in with the viewer's wallet and returns a client with its token.
func (v *viewer) signIn(ctx context.Context) (*client.Client, error) {
	conf := client.Config{Base: v.edge().url(), CAFile: v.authority.CAFile()}
	c, err := client.New(conf)
	if err != nil || v.wallet == nil {
		return c, err
	}
	defer c.CloseIdle()
	var challenge harness.Challenge
	if err := c.Call(ctx, "POST", "/v1/auth/nonce", map[string]any{"address": v.wallet.Address, "chain_id": chainID}, &challenge); err != nil {
		return nil, err
	}
	var out struct{ Token string }
	if err := c.Call(ctx, "POST", "/v1/auth/verify", map[string]string{"message": challenge.Message, "signature": harness.Sign(v.t, *v.wallet, challenge.Message)}, &out); err != nil {
		return nil, err
	}
	v.mu.Lock()
	v.logins++
	v.mu.Unlock()
	conf.Token = out.Token
	return client.New(conf)
}

var (
	line     = regexp.MustCompile(`(?m)^[^#\s].*$`)
	duration = regexp.MustCompile(`#EXTINF:([\d.]+)`)
	keyURI   = regexp.MustCompile(`URI="([^"]*/key/\d+)"`)
)

// play plays the video once. Segments and keys that fail are requested again.
func (v *viewer) play(ctx context.Context) error {
	edge, err := v.signIn(ctx)
	if err != nil {
		return fmt.Errorf("login: %w", err)
	}
	defer edge.CloseIdle()
	var session harness.Session
	if err := edge.Call(ctx, "POST", "/v1/videos/"+string(v.video)+"/sessions", nil, &session); err != nil {
		return fmt.Errorf("session: %w", err)
	}
	defer func() {
		_ = edge.Call(context.WithoutCancel(ctx), "DELETE", "/v1/sessions/"+string(session.Session), nil, nil)
	}()
	var body []byte
	if err := get(ctx, v.http, session.HLS, &body); err != nil {
		return err
	}
	list := beside(session.HLS, line.FindString(string(body)))
	if err := get(ctx, v.http, list, &body); err != nil {
		return err
	}
	length := time.Duration(0)
	for entry := range strings.Lines(string(body)) {
		entry = strings.TrimSpace(entry)
		if m := keyURI.FindStringSubmatch(entry); m != nil {
			if err := v.load(ctx, beside(list, m[1])); err != nil {
				return fmt.Errorf("key: %w", err)
			}
		} else if m := duration.FindStringSubmatch(entry); m != nil {
			seconds, err := strconv.ParseFloat(m[1], 64)
			if err != nil {
				return err
			}
			length = time.Duration(seconds * float64(time.Second))
		} else if line.MatchString(entry) {
			if err := v.load(ctx, beside(list, entry)); err != nil {
				return fmt.Errorf("segment: %w", err)
			}
			v.loaded(ctx, length)
		}
	}
	return nil
}

// beside returns the URL of a file that a playlist names.
func beside(list, file string) string {
	folder := list[:strings.LastIndexByte(list, '/')]
	for strings.HasPrefix(file, "../") {
		folder, file = folder[:strings.LastIndexByte(folder, '/')], file[3:]
	}
	return folder + "/" + file
}

// load gets a file, and repeats that as players do. It gives up if the session has ended.
func (v *viewer) load(ctx context.Context, url string) error {
	for {
		err := get(ctx, v.http, url, nil)
		var refused statusError
		if err == nil || ctx.Err() != nil || errors.As(err, &refused) && refused.status < http.StatusInternalServerError && refused.status != http.StatusTooManyRequests {
			return err
		}
		v.mu.Lock()
		v.last = err
		v.mu.Unlock()
		pause(ctx, 300*time.Millisecond)
	}
}

// loaded notes a segment, and waits until there is room for the next one.
func (v *viewer) loaded(ctx context.Context, length time.Duration) {
	v.mu.Lock()
	now := time.Now()
	if v.empty.Before(now) {
		if !v.empty.IsZero() {
			v.stalls = append(v.stalls, now.Sub(v.empty))
		}
		v.empty = now
	}
	v.empty = v.empty.Add(length)
	v.segments++
	room := time.Until(v.empty) - buffer
	v.mu.Unlock()
	pause(ctx, room)
}

func pause(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}
