package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/netlab"
)

// calmDown is how long only the regulars watch before a crowd comes.
const calmDown = 10 * time.Second

// stage is an origin, a watcher and an edge. Their processes and files end with run.sh.
type stage struct {
	options
	*harness.Deployment
	edge   *harness.Node
	gate   json.RawMessage
	logins []string
}

func (s *stage) start(ctx context.Context) (err error) {
	if err := errors.Join(os.RemoveAll(logs), os.MkdirAll(logs, 0o755)); err != nil {
		return err
	}
	if s.Deployment, err = harness.NewDeployment(); err != nil {
		return err
	}
	chain, err := fleet.StartChain(ctx, s.Bin, logs, nil)
	if err != nil {
		return err
	}
	s.Logs, s.Chains = logs, []conf.Chain{chain.Config()}
	for _, role := range []model.Role{model.OriginRole, model.WatcherRole, model.EdgeRole} {
		n, err := s.Add(string(role)+"-1", netlab.Loopback, role)
		if err != nil {
			return err
		}
		n.Config.Cluster.Profile, n.Config.Edge.PerClient = "edge", 1<<16
		if n.Config.Origin.RTMPAddr, err = s.Addr(netlab.Loopback); err != nil {
			return err
		}
	}
	s.edge = s.Node("edge-1")
	if err := s.Start(ctx); err != nil {
		return err
	}
	if err := s.signIn(ctx); err != nil {
		return err
	}
	if s.erc721 {
		s.gate = gate.WithDefaultSeats(chain.CrowdGate(30 * time.Second)) // the default of recheck
	}
	return nil
}

// signIn signs the crowd in, and makes the gate that lists it.
func (s *stage) signIn(ctx context.Context) error {
	wallets, err := fleet.NewWallets(s.viewers)
	if err != nil {
		return err
	}
	var list []string
	for _, w := range wallets {
		login, err := s.Viewer().Patient().Login(ctx, s.edge.Base, w)
		if err != nil {
			return err
		}
		list, s.logins = append(list, w.Address), append(s.logins, login)
	}
	s.gate, err = json.Marshal(map[string]any{"allow": list})
	return err
}

// show is a show with its encoder.
type show struct {
	model.ShowStatus
	encoder *harness.Process
}

// rehearse creates a show that is announced for tomorrow, and starts its encoder.
func (s *stage) rehearse(ctx context.Context) (sh show, err error) {
	tomorrow := time.Now().Add(24 * time.Hour)
	sh.ShowStatus, err = s.CallShows(ctx, "POST", "", map[string]any{"title": "Premiere", "gate": s.gate, "publish_at": tomorrow})
	if err != nil {
		return sh, err
	}
	sh.encoder, err = harness.StartEncoder(filepath.Join(logs, "encoder.log"), sh.RTMP, harness.Camera("160x90")...)
	if err != nil {
		return sh, err
	}
	_, err = s.AwaitRehearsal(ctx, sh.ID, 2)
	return sh, err
}

func (s *stage) goLive(ctx context.Context, sh show) error {
	_, err := s.CallShows(ctx, "POST", "/"+string(sh.ID)+":start", nil)
	return err
}

// remove ends a show and its sessions, and leaves nothing to transcode.
func (s *stage) remove(ctx context.Context, sh show) error {
	sh.encoder.Kill()
	api, err := s.AdminClient()
	if err != nil {
		return err
	}
	defer api.CloseIdle()
	return api.Call(ctx, "DELETE", "/v1/videos/"+string(sh.ID), nil, nil)
}

// edgeCores returns how many cores the edge uses during the next window.
func (s *stage) edgeCores(ctx context.Context) (float64, error) {
	u, err := s.usageDuring(ctx, s.window)
	return u.edge.Seconds() / s.window.Seconds(), err
}

func (s *stage) usageDuring(ctx context.Context, d time.Duration) (usage, error) {
	before, err1 := s.usage()
	err2 := pause(ctx, d)
	after, err3 := s.usage()
	return after.since(before), errors.Join(err1, err2, err3)
}

// usage is the CPU time of all that an arrival involves.
type usage struct{ edge, otherNodes, viewers time.Duration }

func (u usage) total() time.Duration { return u.edge + u.otherNodes + u.viewers }

func (u usage) since(before usage) usage {
	return usage{u.edge - before.edge, u.otherNodes - before.otherNodes, u.viewers - before.viewers}
}

func (u usage) times(factor float64) usage {
	scale := func(d time.Duration) time.Duration { return time.Duration(factor * float64(d)) }
	return usage{scale(u.edge), scale(u.otherNodes), scale(u.viewers)}
}

func (s *stage) usage() (u usage, err error) {
	if u.viewers, err = harness.CPU(os.Getpid()); err != nil {
		return u, err
	}
	for _, n := range s.Nodes {
		used, err := harness.CPU(n.PID())
		if err != nil {
			return u, err
		}
		if n == s.edge {
			u.edge = used
		} else {
			u.otherNodes += used
		}
	}
	return u, nil
}

// profileEdge profiles the next seconds if that was asked for. The result waits for the file.
func (s *stage) profileEdge(ctx context.Context, name string) (wait func() error) {
	if !s.profile {
		return func() error { return nil }
	}
	done := make(chan error, 1)
	go func() {
		done <- s.edge.Profile(ctx, "profile?seconds=5", fmt.Sprintf("%s/%s.pprof", logs, name), time.Minute)
	}()
	return func() error { return <-done }
}
