package main

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/test/harness/viewer"
)

// stepBound is how long a crowd may take for a step.
const stepBound = 30 * time.Second

// keepAlive is how often Chromium pings a QUIC connection.
const keepAlive = 15 * time.Second

func newClient(config *tls.Config) viewer.Client {
	transport := &http3.Transport{TLSClientConfig: config, QUICConfig: &quic.Config{KeepAlivePeriod: keepAlive}}
	return viewer.Client{HTTP: &http.Client{Transport: transport}}
}

// crowd is a number of viewers, and what they go on doing until it leaves.
type crowd struct {
	clients []viewer.Client
	ctx     context.Context // ends with the first failure
	fail    context.CancelCauseFunc
	tasks   sync.WaitGroup
}

func (s *stage) newCrowd(ctx context.Context) *crowd {
	c := &crowd{}
	c.ctx, c.fail = context.WithCancelCause(ctx)
	for range s.viewers {
		c.clients = append(c.clients, newClient(s.TLS()))
	}
	return c
}

// all lets all viewers take a step at once, and returns when the first and the last were done.
func (c *crowd) all(within time.Duration, step func(n int, client viewer.Client) error) (first, last time.Time, err error) {
	limit := time.AfterFunc(within, func() { c.fail(fmt.Errorf("not all viewers were served within %v", within)) })
	defer limit.Stop()
	done := make([]time.Time, len(c.clients))
	var group errgroup.Group
	for n, client := range c.clients {
		group.Go(func() error {
			err := step(n, client)
			done[n] = time.Now()
			if err != nil {
				c.fail(err)
			}
			return err
		})
	}
	if group.Wait() != nil {
		return first, last, context.Cause(c.ctx)
	}
	return slices.MinFunc(done, time.Time.Compare), slices.MaxFunc(done, time.Time.Compare), context.Cause(c.ctx)
}

// keep runs a task in the background. It must end when the crowd leaves.
func (c *crowd) keep(task func() error) {
	c.tasks.Go(func() {
		if err := task(); err != nil {
			c.fail(err)
		}
	})
}

func (c *crowd) leave() {
	c.fail(nil)
	c.tasks.Wait()
	for _, client := range c.clients {
		_ = client.HTTP.Transport.(*http3.Transport).Close() // nothing depends on it
	}
}

// followEvents reads a session's event stream, as the watch page does.
func (c *crowd) followEvents(client viewer.Client, session viewer.Session) {
	c.keep(func() error {
		events, err := client.Events(c.ctx, session)
		if err != nil {
			return err
		}
		defer events.Close()
		for err == nil {
			_, err = events.Next()
		}
		return err
	})
}

// firstMedia requests what a player needs for its first picture, after the master playlist.
func firstMedia(ctx context.Context, client viewer.Client, session viewer.Session) (viewer.Head, error) {
	head, err := client.Head(ctx, session, viewer.Head{})
	if err != nil {
		return head, err
	}
	if head.Key == "" {
		return head, errors.New("the first playlist has no part")
	}
	var group errgroup.Group
	for _, file := range []string{head.Key, "source/init.mp4", viewer.PartFile(head.Next - 1)} {
		group.Go(func() error { return client.Served(ctx, session.URL(file)) })
	}
	return head, group.Wait()
}

// play requests each playlist, key and part after known, until one fails. It calls got after each part.
func play(ctx context.Context, client viewer.Client, session viewer.Session, known viewer.Head, got func()) error {
	for {
		head, err := client.Head(ctx, session, known)
		if err != nil {
			return err
		}
		if head.Key != known.Key {
			if err := client.Served(ctx, session.URL(head.Key)); err != nil {
				return err
			}
		}
		for part := known.Next; part < head.Next; part++ {
			if err := client.Served(ctx, session.URL(viewer.PartFile(part))); err != nil {
				return err
			}
			got()
		}
		known = head
	}
}
