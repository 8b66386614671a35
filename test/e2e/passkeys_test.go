package e2e

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// audience starts a demo whose video is for these accounts. more are further members of the gate.
func audience(t testing.TB, more string, all ...harness.Signer) (_ *site, pass string) {
	d := newSite(t, harness.Demo(t))
	pass = d.GiveNewPass(t, all...)
	gate := fmt.Sprintf(`{"erc721":{"chain":%d,"contract":%q},"confirmations":{"%[1]d":0}%[3]s}`, d.ChainID, pass, more)
	if err := d.SetGate(t.Context(), model.VideoID(d.Video), []byte(gate)); err != nil {
		t.Fatal(err)
	}
	return d, pass
}

func (d *site) openAs(t testing.TB, token string) (s harness.Session) {
	t.Helper()
	wait.Eventually(t, "a session", func(context.Context) (err error) {
		s, err = d.Open(t, d.Edges[0], token, d.Video)
		return err
	})
	return s
}

func TestPasskeyIsRecheckedWithoutItsContractAndCutOff(t *testing.T) {
	tier.Slow(t)
	key := harness.NewPasskey()
	d, pass := audience(t, `,"recheck":"2s"`, key)
	// Two logins of one account share a batch, and each needs a proof that names it.
	first, second := d.openAs(t, d.LoginAs(t, d.Edges[0], key)), d.openAs(t, d.LoginAs(t, d.Edges[0], key))
	d.AwaitRechecks(t, "edge-1", 6)
	if err := errors.Join(d.PlayFirst(t.Context(), first), d.PlayFirst(t.Context(), second)); err != nil {
		t.Errorf("with the proofs of a batch: %v", err)
	}
	if n := d.Sum(t, "origin-1", "streamgate_vouch_checks_total"); n != 0 {
		t.Errorf("the contract was asked %v times", n)
	}
	d.Passes(t, "take-back", pass, "1")
	wait.Eventually(t, "the cut-off", func(ctx context.Context) error {
		return d.Refused(ctx, first.HLS, http.StatusForbidden, "right-lost")
	})
}

// BenchmarkProviderCalls counts the watcher's calls while 1,000 viewers watch, first with wallets, then with passkeys.
// Each fetches a playlist, a key and a segment every 15 s.
func BenchmarkProviderCalls(b *testing.B) {
	const viewers, round, rounds = 1_000, 15 * time.Second, 4
	wallet := func() harness.Signer {
		w, err := viewer.NewWallet("viewer")
		if err != nil {
			b.Fatal(err)
		}
		return harness.Signer{Address: w.Address, Sign: func(m string) string { return harness.Sign(b, w, m) }}
	}
	for i, newSigner := range []func() harness.Signer{wallet, harness.NewPasskey} {
		b.Run([]string{"wallets", "passkeys"}[i], func(b *testing.B) {
			all, sessions := make([]harness.Signer, viewers), make([]harness.Session, viewers)
			for n := range all {
				all[n] = newSigner()
			}
			d, _ := audience(b, "", all...)
			for n, s := range all {
				client := d.from(fmt.Sprintf("127.20.%d.%d", n/250, 1+n%250))
				var out struct{ Message, Token string }
				d.post(b, client, "/v1/auth/nonce", map[string]any{"address": s.Address, "chain_id": d.ChainID}, &out)
				d.post(b, client, "/v1/auth/verify", map[string]any{"message": out.Message, "signature": s.Sign(out.Message)}, &out)
				client.CloseIdleConnections()
				sessions[n] = d.openAs(b, out.Token)
			}
			counts := func() (calls, rechecks float64) {
				return d.Sum(b, "origin-1", "streamgate_chain_provider_calls_total"),
					d.Sum(b, "edge-1", "streamgate_session_rereads_total")
			}
			var calls, rechecks float64
			start := time.Now()
			for n := range (1 + rounds) * viewers {
				time.Sleep(time.Until(start.Add(time.Duration(n) * round / viewers)))
				if n == viewers { // after a round to settle
					calls, rechecks = counts()
				}
				if err := d.PlayFirst(b.Context(), sessions[n%viewers]); err != nil {
					b.Fatal(err)
				}
			}
			allCalls, allRechecks := counts()
			minutes := (time.Since(start) - round).Minutes()
			b.ReportMetric((allCalls-calls)/minutes, "calls/min")
			b.ReportMetric((allRechecks-rechecks)/minutes, "rechecks/min")
			b.ReportMetric(d.Sum(b, "origin-1", "streamgate_vouch_checks_total"), "signature-calls")
		})
	}
}
