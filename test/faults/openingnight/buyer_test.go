package openingnight

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// keepAlive is how often Chromium pings a QUIC connection.
const keepAlive = 15 * time.Second

// order is a claim link, as the API describes it.
type order struct {
	ID    string `json:"order_id"`
	URL   string
	State string
}

// buyer is a simulated viewer. Its methods run on one goroutine, and others read what it has seen with now.
type buyer struct {
	order   order
	account harness.Signer
	origin  string
	edge    string        // to which the watch link leads
	shop    viewer.Client // for the origin
	client  viewer.Client // for the edges
	// lowLatency viewers request parts over HTTP/3, as the watch page does. The others request whole segments over
	// HTTP/2, as other players do: two cores cannot serve and simulate 300 of the first kind beside three browsers.
	lowLatency bool
	hasWallet  bool // and no passkey
	video      string
	login      string

	mu   sync.Mutex // guards seen
	seen experience
}

// experience is what a viewer has lived through so far.
type experience struct {
	passWait  time.Duration  // from the press until the page shows the pass
	keptOut   bool           // at first, because the watcher had not seen the pass at all
	session   viewer.Session // at the edge in use
	suspended bool           // at some time
	revokedAt time.Time
	newest    viewer.Part
	newestAt  time.Time
	watched   map[string]time.Duration // by edge
	gaps      []gap
	sawEnd    bool
}

func (v *venue) newBuyer(o order, n int) *buyer {
	b := &buyer{order: o, account: harness.NewPasskey(), origin: v.Origin, client: v.NewViewer(), lowLatency: n%10 == 0}
	b.shop, b.edge = v.NewViewer(), v.Edges[n%*edgesInUse]
	b.seen.watched = map[string]time.Duration{}
	if b.lowLatency {
		b.client.HTTP.Transport = &http3.Transport{TLSClientConfig: v.TLS(), QUICConfig: &quic.Config{KeepAlivePeriod: keepAlive}}
	}
	v.t.Cleanup(b.client.HTTP.CloseIdleConnections)
	b.hasWallet = n%4 == 0
	if b.hasWallet {
		wallet, err := viewer.NewWallet(o.ID)
		v.must(err)
		b.account = harness.Signer{Address: wallet.Address, Sign: func(message string) string {
			signature, _ := wallet.Sign(message) // fails only for a malformed key
			return signature
		}}
	}
	return b
}

// kind names what the viewer requests.
func (b *buyer) kind() string {
	if b.lowLatency {
		return "parts"
	}
	return "segments"
}

func (b *buyer) note(change func(*experience)) {
	b.mu.Lock()
	defer b.mu.Unlock()
	change(&b.seen)
}

// now returns what the buyer has seen. Read its map only after attend has returned.
func (b *buyer) now() experience {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.seen
}

// attend goes from the claim link to the end of the show, or until the pass is revoked.
func (b *buyer) attend(ctx context.Context) error {
	if err := b.claim(ctx); err != nil {
		return fmt.Errorf("claiming: %w", err)
	}
	if err := b.signIn(ctx, b.edge); err != nil {
		return fmt.Errorf("signing in: %w", err)
	}
	session, err := b.enter(ctx, b.edge)
	if err != nil {
		return fmt.Errorf("opening a session: %w", err)
	}
	return b.watch(ctx, session)
}

// claim does what the claim page does.
func (b *buyer) claim(ctx context.Context) error {
	defer b.shop.HTTP.CloseIdleConnections()
	var link struct {
		State  string
		Wait   float64 `json:"wait_seconds"`
		Videos []struct{ URL string }
	}
	_, secret, _ := strings.Cut(b.order.URL, "#")
	call := func(verb string, in map[string]any) error {
		in["secret"] = secret
		link.Wait = 0
		return b.shop.Call(ctx, http.MethodPost, b.origin+"/v1/claims"+verb, "", in, http.StatusOK, &link)
	}
	if err := call(":read", map[string]any{}); err != nil {
		return err
	}
	recipient := map[string]any{"passkey": b.account.Passkey}
	if b.hasWallet {
		recipient = map[string]any{"wallet": b.account.Address}
	}
	pressed := time.Now()
	err := call("", recipient)
	for err == nil && link.State == "claiming" {
		seconds := max(link.Wait/4, 1) * (0.5 + rand.Float64())
		if err = pause(ctx, time.Duration(seconds*float64(time.Second))); err == nil {
			err = call(":read", map[string]any{})
		}
	}
	if err != nil {
		return err
	}
	if link.State != "claimed" || len(link.Videos) != 1 {
		return fmt.Errorf("the link ends as %+v", link)
	}
	b.note(func(e *experience) { e.passWait = time.Since(pressed) })
	_, b.video, _ = strings.Cut(link.Videos[0].URL, "/watch/")
	return nil
}

func (b *buyer) signIn(ctx context.Context, edge string) error {
	challenge, err := b.client.Challenge(ctx, edge, b.account.Address)
	if err != nil {
		return err
	}
	b.login, err = b.client.Verify(ctx, edge, challenge.Message, b.account.Sign(challenge.Message))
	return err
}

// enter opens a session as the watch page does: it waits for the pass to be confirmed, and follows a full edge's advice.
func (b *buyer) enter(ctx context.Context, home string) (session viewer.Session, err error) {
	query := url.Values{"early": {"session"}}
	for edge := home; ; {
		err = b.client.Call(ctx, http.MethodPost, viewer.SessionsURL(edge, b.video)+"?"+query.Encode(), b.login, nil, http.StatusCreated, &session)
		refusal, ok := errors.AsType[*viewer.StatusError](err)
		switch {
		case !ok:
			return session, err
		case fault.KindOf(err) == fault.Forbidden && !query.Has("wait"):
			b.note(func(e *experience) { e.keptOut = !problemOf(refusal).Pending })
			query.Set("wait", "20")
		case refusal.Status != http.StatusServiceUnavailable:
			return session, err
		case edge == home && len(problemOf(refusal).Edges) > 0:
			edge = problemOf(refusal).Edges[0]
		default:
			edge = home
			if pause(ctx, retryAfter(refusal)) != nil {
				return session, err
			}
		}
	}
}
