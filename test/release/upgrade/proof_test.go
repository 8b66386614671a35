package upgrade

import (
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

// show presents them to an edge and to both builds. It returns the error of each, nil if accepted.
func (p proofs) show(t *testing.T, s *site, edge string) map[string]error {
	t.Helper()
	out := map[string]error{}
	_, out["login"] = s.Open(t, edge, p.login, s.gated)
	_, path, _ := strings.Cut(strings.TrimPrefix(p.session.HLS, "https://"), "/")
	v := &viewer{site: s, play: edge + "/" + strings.TrimSuffix(path, "master.m3u8")}
	out["ticket"] = v.segment(t.Context(), 0)
	for _, b := range []build{s.was, s.now} {
		cmd := exec.CommandContext(t.Context(), b.path, "session", "verify", "-", "--ca", s.CA)
		cmd.Stdin = strings.NewReader(string(p.session.Receipt))
		text, err := cmd.CombinedOutput()
		if err != nil || !strings.HasPrefix(string(text), "valid: grant") {
			err = fmt.Errorf("%v: %s", err, text)
		}
		out["receipt, to "+b.name] = err
	}
	return out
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
	s.Transfer(t, alice, bob)
	for _, a := range sessions {
		harness.Eventually(t, "playback ends after the transfer", func(ctx context.Context) error {
			return s.Refused(ctx, a.HLS, http.StatusForbidden, "right-lost")
		})
	}
	for _, edge := range s.Edges {
		if _, err := s.Open(t, edge, s.Login(t, edge, alice), s.gated); fault.KindOf(err) != fault.Forbidden {
			t.Errorf("%s serves a viewer who lost the right: %v", edge, err)
		}
		s.Watch(t, edge, bob)
	}
	s.Transfer(t, bob, alice)
	for _, a := range sessions {
		harness.Eventually(t, "playback resumes after the return", func(ctx context.Context) error { return s.Served(ctx, a.HLS) })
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
	tick := time.NewTicker(pace)
	defer tick.Stop()
	for ctx.Err() == nil {
		i.note(i.site.Served(ctx, forged), "a playlist")
		i.note(i.open(ctx), "a session")
		select {
		case <-ctx.Done():
		case <-tick.C:
		}
	}
}

// open returns nil if the edge opens a session.
func (i *intruder) open(ctx context.Context) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, i.edge+"/v1/videos/"+i.site.gated+"/sessions", nil)
	if err != nil {
		return err
	}
	req.Header.Set("Authorization", "Bearer "+i.token)
	resp, err := i.site.HTTP().Do(req)
	if err != nil {
		return err
	}
	a, err := harness.ReadAnswer(resp)
	if err == nil && a.Status >= http.StatusMultipleChoices {
		err = fmt.Errorf("%d %s", a.Status, a.Problem)
	}
	return err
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
