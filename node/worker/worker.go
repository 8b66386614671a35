// Package worker builds the worker role: it transcodes chunks of videos for the origins. A node with
// this role alone is not a member of the cluster: it has no secrets, and only connects to the origins.
package worker

import (
	"cmp"
	"context"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs/health"
	"github.com/streamgate/streamgate/internal/process/machine"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/origin/workers/worker"
)

const (
	// patience is how long no origin may answer until the node is not ready. It covers the restart of
	// an origin.
	patience = 20 * time.Second
	// lookEvery is how often the contact is checked.
	lookEvery = 20 * time.Second
)

// role is the worker and its reported status.
type role struct {
	*node.Base
	worker interface{ Status() worker.Status }
}

// Build builds the worker role.
func Build(ctx context.Context, b *node.Base) (node.Parts, error) {
	var parts node.Parts
	c := b.Conf.Worker
	box, err := sandbox.New(ctx, sandbox.NewMetrics(b.Metrics))
	if err != nil {
		return parts, err
	}
	dir, err := filepath.Abs(filepath.Join(b.Conf.Node.DataDir, "worker"))
	if err != nil {
		return parts, err
	}
	disk := c.DiskBytes
	if disk == 0 {
		_ = os.RemoveAll(dir) // so that files left by a crash do not count; worker.New reports errors
		disk = int64(machine.DiskFree(b.Conf.Node.DataDir) / 2)
	}
	r := &role{Base: b}
	w, err := worker.New(worker.Config{Slots: c.Slots, Dir: dir, DiskBytes: disk, Threads: cmp.Or(c.Threads, encode.Threads(c.Slots))},
		r.origins, worker.Client(b.Certs.ClientOf(model.OriginRole)), box, b.Log, worker.NewMetrics(b.Metrics))
	if err != nil {
		return parts, err
	}
	r.worker = w
	b.Log.Info("this node transcodes for the origins", zap.Int("slots", c.Slots), zap.Int64("disk_bytes", disk), zap.Strings("origins", r.origins()),
		zap.String("isolation", string(box.Isolation())), zap.NamedError("reason", box.Why()))
	parts.AddService("worker", w.Run)
	parts.AddCheck(r.check)
	if b.Admission != nil {
		parts.AddService("contact with the origins", r.keepContact)
	}
	return parts, nil
}

// origins returns host:port of the origins' servers for nodes. Those that are in the cluster now come
// first, if this node sees them.
func (r *role) origins() []string {
	var all []string
	if r.Members != nil {
		for _, n := range r.Members.View().With(model.OriginRole) {
			if u, err := url.Parse(n.PeerURL); err == nil {
				all = append(all, u.Host)
			}
		}
	}
	if r.Admission != nil {
		all = append(all, r.Admission.OriginAddresses()...)
	}
	var out []string
	for _, o := range append(all, r.Conf.Cluster.Origins...) {
		if o != "" && !slices.Contains(out, o) {
			out = append(out, o)
		}
	}
	return out
}

// lost returns why no origin has given this worker an answer for a while, nil if one has.
func (r *role) lost() error {
	s := r.worker.Status()
	switch {
	case !s.Contact.IsZero() && (s.Err == nil || time.Since(s.Contact) < patience):
		return nil
	case s.Err == nil:
		return fault.New("node/worker.lost", fault.Unavailable, "no origin has answered yet")
	}
	return s.Err
}

// check reports that no origin answers. A node that also has other roles stays ready for them.
func (r *role) check() []health.Reason {
	err := r.lost()
	if err == nil {
		return nil
	}
	return []health.Reason{{Code: "worker", Says: "this node gets no chunks to transcode: " + fault.Detail(err),
		Fix: "Check that it reaches an origin in cluster.origins. If an operator removed the node, join again with a new code", Warning: !model.OnlyTranscodes(r.Conf.Roles)}}
}

// keepContact asks for current certificates and addresses when the origins do not answer. The CA may
// have been replaced, of which a node outside of the cluster hears nothing.
func (r *role) keepContact(ctx context.Context) error {
	tick := time.NewTicker(lookEvery)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
			if r.lost() != nil {
				r.Admission.Ask()
			}
		}
	}
}
