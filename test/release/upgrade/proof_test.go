package upgrade

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"os/exec"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// proofs are the tokens that a node issued to a viewer for use elsewhere.
type proofs struct {
	login   string
	session harness.Session // with its ticket and receipt
}

// proofs signs a wallet in and opens a session at an edge.
func (s *site) proofs(t *testing.T, edge string, w harness.Wallet) proofs {
	t.Helper()
	p := proofs{login: s.Login(t, edge, w)}
	var err error
	if p.session, err = s.Open(t, edge, p.login, s.gated); err != nil {
		t.Fatalf("%s: %v", edge, err)
	}
	return p
}

// show presents the login and the ticket to an edge. It returns the error of each, nil if accepted.
func (p proofs) show(t *testing.T, s *site, edge string) map[string]error {
	t.Helper()
	out := map[string]error{}
	_, out["login"] = s.Open(t, edge, p.login, s.gated)
	out["ticket"] = play(t.Context(), s.Viewer(), p.session.At(edge), 0)
	return out
}

// checkReceipt verifies the receipt with the command line of both builds.
func (p proofs) checkReceipt(t *testing.T, s *site, from string) {
	t.Helper()
	for _, b := range []build{s.was, s.now} {
		cmd := exec.CommandContext(t.Context(), b.path, "session", "verify", "-", "--ca", s.CA)
		cmd.Stdin = bytes.NewReader(p.session.Receipt)
		if text, err := cmd.CombinedOutput(); err != nil || !strings.HasPrefix(string(text), "valid: grant") {
			t.Errorf("receipt %s, to %s: %v: %s", from, b.name, err, text)
		}
	}
}

// check verifies that the first proofs and new proofs of each edge are accepted at every edge, and
// that a lost right ends sessions there.
func (s *site) check(t *testing.T, kept proofs) {
	t.Helper()
	given := map[string]proofs{"issued at the beginning": kept}
	for _, edge := range s.Edges {
		given["of "+edge] = s.proofs(t, edge, s.guest)
	}
	for from, p := range given {
		p.checkReceipt(t, s, from)
		for _, edge := range s.Edges {
			for what, err := range p.show(t, s, edge) {
				if err != nil {
					t.Errorf("%s %s, at %s: %v", what, from, edge, err)
				}
			}
		}
	}
	s.checkRevocation(t)
}

// checkRevocation transfers the pass from alice to bob and back.
func (s *site) checkRevocation(t *testing.T) {
	t.Helper()
	alice, bob := s.Wallet(t, "alice"), s.Wallet(t, "bob")
	var sessions []harness.Session
	for _, edge := range s.Edges {
		sessions = append(sessions, s.Watch(t, edge, alice))
	}
	// A session can get its verdict from a watcher that is ahead. New ones are bound only to the edge's head.
	known := func(block uint64) {
		for _, a := range sessions {
			wait.Eventually(t, "the edge knows the transfer's block", func(ctx context.Context) error {
				info, err := s.Viewer().Info(ctx, a)
				if err == nil && info.Block < block {
					err = fmt.Errorf("it has %d, not %d", info.Block, block)
				}
				return err
			})
		}
	}
	sale := s.Transfer(t, alice, bob)
	for _, a := range sessions {
		wait.Eventually(t, "playback ends after the transfer", func(ctx context.Context) error {
			return s.Refused(ctx, a.HLS, http.StatusForbidden, "right-lost")
		})
	}
	known(sale.Number)
	for _, edge := range s.Edges {
		if _, err := s.Open(t, edge, s.Login(t, edge, alice), s.gated); fault.KindOf(err) != fault.Forbidden {
			t.Errorf("%s serves a viewer who lost the right: %v", edge, err)
		}
		s.Watch(t, edge, bob)
	}
	known(s.Transfer(t, bob, alice).Number)
	for _, a := range sessions {
		wait.Eventually(t, "playback resumes after the return", func(ctx context.Context) error { return s.Served(ctx, a.HLS) })
	}
}

// intruder has no pass and keeps trying to watch, with requests and with forged tickets.
type intruder struct {
	site                *site
	edge, token, ticket string

	mu    sync.Mutex // guards the fields below
	tried int
	got   []string
}

func (i *intruder) run(ctx context.Context) {
	play, file := i.ticket[:len(i.ticket)-len("/master.m3u8")], "/master.m3u8"
	forged := play[:len(play)-8] + "AAAAAAAA" + file
	client := i.site.Cluster.Viewer()
	tick := time.NewTicker(pace)
	defer tick.Stop()
	for ctx.Err() == nil {
		i.note(client.Served(ctx, forged), "a playlist")
		_, err := client.Open(ctx, i.edge, i.token, i.site.gated)
		i.note(err, "a session")
		select {
		case <-ctx.Done():
		case <-tick.C:
		}
	}
}

func (i *intruder) note(err error, what string) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.tried++
	if err == nil {
		i.got = append(i.got, what)
	}
}

func (i *intruder) look() (tried int, got []string) {
	i.mu.Lock()
	defer i.mu.Unlock()
	tried, got = i.tried, i.got
	i.tried, i.got = 0, nil
	return tried, got
}
