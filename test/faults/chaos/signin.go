package main

import (
	"context"
	"errors"
	"math/rand/v2"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/test/harness/viewer"
)

// open continues the wallet's session of another edge, or opens a new one, with a login if
// necessary.
func (v *player) open(ctx context.Context) error {
	if s, ok := v.crowd.elsewhere(v.wallet, v.edge); ok && rand.IntN(2) == 0 {
		v.crowd.count(func(t *tally) { t.adopted++ })
		v.mu.Lock()
		defer v.mu.Unlock()
		v.current = s
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	token, err := v.login(ctx)
	if err != nil {
		v.say("login: %v", err)
		v.crowd.count(func(t *tally) { t.failed++ })
		return err
	}
	asked := time.Now()
	s, err := v.client.Open(ctx, v.crowd.nodes.Edges[v.edge], token, string(v.crowd.nodes.video))
	if refused, ok := errors.AsType[*viewer.StatusError](err); ok {
		if refused.Status == http.StatusUnauthorized {
			v.crowd.forget(v.wallet)
		}
		v.refusal(asked, refused.Answer)
		return err
	}
	if err != nil {
		v.say("open: %v", err)
		v.crowd.count(func(t *tally) { t.failed++ })
		return err
	}
	v.say("opened")
	v.crowd.count(func(t *tally) { t.opened++ })
	v.mu.Lock()
	defer v.mu.Unlock()
	v.current = s
	return nil
}

func (c *crowd) forget(wallet int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.tokens[wallet] = ""
}

// login returns the wallet's token. It signs in at this edge if there is none.
func (v *player) login(ctx context.Context) (string, error) {
	c := v.crowd
	c.mu.Lock()
	token := c.tokens[v.wallet]
	c.mu.Unlock()
	if token != "" {
		return token, nil
	}
	token, err := v.client.Login(ctx, c.nodes.Edges[v.edge], viewer.WalletOf("", c.nodes.chain.people[v.wallet].key))
	if err != nil {
		return "", err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.tokens[v.wallet] = token
	c.issued = append(c.issued, token)
	c.tally.logins++
	return token, nil
}

// readPlaylists finds the files that viewers can request.
func (v *player) readPlaylists(ctx context.Context) (*files, error) {
	list, err := v.client.Playlist(ctx, v.session())
	if err != nil {
		return nil, err
	}
	f := &files{keys: max(1, len(list.Segments)/2)} // a key window has two segments
	for _, s := range list.Segments {
		f.large = append(f.large, s.Path)
	}
	f.small = append([]string{list.Init}, f.large...) // some of which are requested
	return f, nil
}
