package origin

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/tcptune"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/origin/api/standby"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/transfer/migrate"
)

// migration holds the state for `streamgate migrate`.
type migration struct {
	shared       *shared
	former       model.NodeName // of the origin that has moved into the shared database; empty if none has
	rows, events *kv.Mover      // nil if origins share a database
	content      *store.Mover   // nil if the content is in a bucket
	blobs        *kv.Bucket     // below content
}

// buildMigration lets operators move this origin to a database that others can share.
func (r *role) buildMigration() error {
	m := &r.migration
	if m.rows == nil {
		return hasMoved(r.Conf, &r.parts)
	}
	from := migrate.Origin{Databases: []migrate.Database{{DB: r.rows, Mover: m.rows}, {DB: r.stream.db, Mover: m.events}},
		Content: r.store, ContentMover: m.content, Uploads: r.uploads, History: r.history.History, Shows: r.shows.Running,
		Title: func(id model.VideoID) string {
			title, _ := r.catalog.Title(id) // it is only for messages
			return title
		}}
	if m.content != nil {
		from.ContentBytes = func() (sum int64, err error) {
			err = m.blobs.Sizes(func(_ []byte, size int64) { sum += size })
			return sum, err
		}
	}
	s := migrate.NewService(r.Conf, from, r.Log.Named("migrate"))
	r.parts.AddService("move to a shared database", func(ctx context.Context) error {
		err := s.Run(ctx)
		if !errors.Is(err, migrate.ErrMoved) {
			return err
		}
		m.shared.engine = s.Destination().Engine // which this node leads
		m.shared.listeners.keepOpen()
		m.shared.tools = r.tools
		return fmt.Errorf("%w: %w", err, node.ErrChanged)
	})
	var err error
	r.parts.Migration, err = withToken(r.Conf, s)
	return err
}

// hasMoved tells `streamgate migrate` if an origin has moved, also if it stands by after a crash.
func hasMoved(c conf.Config, parts *node.Parts) error {
	state, err := migrate.ReadState(c.Node.DataDir)
	if err != nil || !state.Moved() {
		return err
	}
	parts.Migration, err = withToken(c, state)
	return err
}

// listeners has the listeners of an origin. While the node starts again as the leader, connections wait there.
type listeners struct {
	open map[string]net.Listener // by address
	kept map[string]*os.File
	held *standby.Server // of the time as a standby, until the new role has answered its calls
}

// listen listens at an address, or reuses a listener that was kept open.
func (d *listeners) listen(addr string) (ln net.Listener, err error) {
	if f := d.kept[addr]; f != nil {
		delete(d.kept, addr)
		defer f.Close()
		ln, err = net.FileListener(f)
	} else {
		ln, err = net.Listen("tcp", addr)
	}
	if err != nil {
		return nil, err
	}

	if d.open == nil {
		d.open = map[string]net.Listener{}
	}
	d.open[addr] = ln
	return tcptune.Listener(ln, tcptune.UnsentBytes), nil
}

// keepOpen keeps the listeners open when their servers stop. A listener that cannot be kept is opened again.
func (d *listeners) keepOpen() {
	d.kept = map[string]*os.File{}
	for addr, ln := range d.open {
		if f, err := ln.(*net.TCPListener).File(); err == nil {
			d.kept[addr] = f
		}
	}
}

// close closes the listeners, also those that no server has yet.
func (d *listeners) close() {
	for _, ln := range d.open {
		_ = ln.Close() // a server may have closed it
	}
}
