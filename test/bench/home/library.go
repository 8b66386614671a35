package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	// Each viewer has a membership on each of the first chains, and each opens a course of unlisted lessons.
	memberships = 3
	lessons     = 20
	month       = 30 * 24 * time.Hour
)

func lessonID(course, lesson int) model.VideoID {
	return model.VideoID(fmt.Sprintf("lesson-%d-%d", course, lesson))
}

// withMemberships returns the chains that have one.
func (c *chains) withMemberships() []*chain { return c.all[:min(len(c.all), memberships)] }

// sponsor lets the origin pay for managed passes.
func (c *chains) sponsor(n *harness.Node) error {
	if n.Name != "origin-1" {
		return nil
	}
	claims := &n.Config.Origin.Claims
	claims.KeyFile = filepath.Join(filepath.Dir(n.Config.Node.DataDir), "claims.key")
	for _, of := range c.withMemberships() {
		claims.DailyLimits = append(claims.DailyLimits, fmt.Sprint(of.id, " 1000000000000000000"))
	}
	return os.WriteFile(claims.KeyFile, []byte(c.payer.Hex()), 0o600)
}

// enrol creates the memberships, gives them to all viewers, and waits until the last viewer's library is complete.
func (b *bench) enrol(ctx context.Context, viewers []viewer.Wallet) error {
	say("giving memberships")
	api, err := b.fleet.AdminClient()
	if err != nil {
		return err
	}
	defer api.CloseIdle()
	var wallets []string
	for _, w := range viewers {
		wallets = append(wallets, w.Address)
	}
	for course, of := range b.chains.withMemberships() {
		var made struct{ Contract string }
		terms := map[string]any{"name": fmt.Sprint("Course ", course+1), "chain": of.id, "supply": len(wallets), "lasts_seconds": month.Seconds()}
		if err := api.Call(ctx, http.MethodPost, "/v1/passes", terms, &made); err != nil {
			return err
		}
		if err := api.Call(ctx, http.MethodPost, "/v1/passes/"+made.Contract+":give", map[string]any{"wallets": wallets}, nil); err != nil {
			return err
		}
		gate := json.RawMessage(fmt.Sprintf(`{"erc5643":{"chain":%d,"contract":%q}}`, of.id, made.Contract))
		for lesson := range lessons {
			setGate := func(ctx context.Context) error { return b.fleet.SetGate(ctx, lessonID(course, lesson), gate) }
			if err := wait.For(ctx, "the pass is deployed", setGate); err != nil {
				return err
			}
		}
	}
	last, err := b.client(b.tokens[len(b.tokens)-1])
	if err != nil {
		return err
	}
	defer last.CloseIdle()
	return wait.For(ctx, "the memberships have arrived", func(ctx context.Context) error { return b.readLibrary(ctx, last) })
}

// readLibrary fails unless a viewer's library has all memberships with their dates, and all lessons.
func (b *bench) readLibrary(ctx context.Context, c *client.Client) error {
	var library struct {
		Passes []struct {
			EndsAt time.Time `json:"ends_at"`
		}
		Courses []struct{ Videos []struct{ ID string } }
	}
	if err := c.Call(ctx, http.MethodGet, "/v1/library", nil, &library); err != nil {
		return err
	}
	dates, videos := 0, 0
	for _, p := range library.Passes {
		if !p.EndsAt.IsZero() {
			dates++
		}
	}
	for _, course := range library.Courses {
		videos += len(course.Videos)
	}
	if want := len(b.chains.withMemberships()); dates != want || videos != want*lessons {
		return fmt.Errorf("the library has %d dates and %d videos, want %d and %d", dates, videos, want, want*lessons)
	}
	return nil
}
