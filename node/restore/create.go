package restore

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/process/chown"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/node/damage"
	"github.com/streamgate/streamgate/node/passive"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/transfer/backup"
	"github.com/streamgate/streamgate/origin/transfer/migrate"
)

// pollEvery is how often a running node is asked for its progress.
const pollEvery = 500 * time.Millisecond

// Create asks the node for a backup, or makes it from the data folder if the node is stopped.
func (v Verbs) Create(ctx context.Context, c conf.Config, watch func(cli.BackupProgress)) (cli.Backup, error) {
	if reason := passive.Read(c).Reason(); reason != "" { // it would pass for the original's newest
		return cli.Backup{}, fmt.Errorf("this restored copy makes no backups, because %s: run 'streamgate backup activate' first", reason)
	}

	b, err := askNode(ctx, c, watch)
	if errors.Is(err, syscall.ECONNREFUSED) {
		return v.stopped(ctx, c, watch)
	}
	return b, err
}

// askNode lets a running node make a backup, and waits for it.
func askNode(ctx context.Context, c conf.Config, watch func(cli.BackupProgress)) (cli.Backup, error) {
	const op = "node/restore.askNode"
	token, err := textfile.ReadFile(c.Origin.AdminTokenFile)
	if err != nil {
		return cli.Backup{}, fault.As(op, fault.Invalid, err)
	}
	direct := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}} // a proxy must not see the token
	ask := func(method string) (s backup.Status, err error) {
		ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
		defer cancel()
		req, err := http.NewRequestWithContext(ctx, method, "http://"+localAddress(c.Admin.Addr)+"/backups", nil)
		if err != nil {
			return s, err
		}
		req.Header.Set("Authorization", "Bearer "+strings.TrimSpace(string(token)))
		resp, err := direct.Do(req)
		if err != nil {
			return s, err
		}
		defer resp.Body.Close()
		switch resp.StatusCode {
		case http.StatusOK:
			return s, json.NewDecoder(io.LimitReader(resp.Body, 1<<20)).Decode(&s)
		case http.StatusConflict:
			return s, fault.FromResponse(op, resp)
		case http.StatusNotFound:
			return s, fault.New(op, fault.Conflict, "the node runs without these settings: restart it, so that it reads backup.url from its configuration")
		}
		return s, fault.New(op, fault.Unavailable, "the node at %s answers with status %d", c.Admin.Addr, resp.StatusCode)
	}
	s, err := ask(http.MethodPost)
	if err != nil {
		return cli.Backup{}, err
	}
	run := s.Run
	for tick := time.Tick(pollEvery); ; {
		select {
		case <-ctx.Done():
			return cli.Backup{}, fault.New(op, fault.Unavailable, "stopped waiting; the node continues the backup")
		case <-tick:
		}
		if s, err = ask(http.MethodGet); err != nil {
			return cli.Backup{}, err
		}
		switch {
		case s.Run < run || s.Running && s.Run == run:
			if s.Progress != nil {
				watch(cli.BackupProgress(*s.Progress))
			}
		case s.Error != "":
			return cli.Backup{}, errors.New(s.Error)
		case s.Last == nil:
			return cli.Backup{}, fault.New(op, fault.Internal, "the node reported no result for the backup")
		default:
			return cli.Backup(*s.Last), nil
		}
	}
}

// localAddress returns where this machine reaches a listener.
func localAddress(addr string) string {
	host, port, err := net.SplitHostPort(addr)
	if err != nil {
		return addr
	}
	if ip, err := netip.ParseAddr(host); host == "" || err == nil && ip.IsUnspecified() {
		return net.JoinHostPort("localhost", port)
	}
	return addr
}

// stopped makes a backup of a stopped node.
func (v Verbs) stopped(ctx context.Context, c conf.Config, watch func(cli.BackupProgress)) (b cli.Backup, err error) {
	log, err := logger()
	if err != nil {
		return b, err
	}
	if err := damage.Find(c).Err(); err != nil {
		return b, err
	}
	if err := migrate.Settings(&c); err != nil {
		return b, err
	}

	handBack := chown.Later(c.Node.DataDir, c.Origin.Content.URL, c.Backup.URL)
	defer func() { err = errors.Join(err, handBack()) }()
	if c.Origin.DatabaseFile == "" {
		if _, err := os.Stat(filepath.Join(c.Node.DataDir, "blobs")); err != nil {
			return b, fmt.Errorf("%s contains no origin data: %w", c.Node.DataDir, err)
		}
	}
	d, err := openData(ctx, c, log)
	if err != nil {
		return b, fmt.Errorf("the node does not answer at %s (admin.addr), and its data cannot be opened: %w", c.Admin.Addr, err)
	}
	defer func() { err = errors.Join(err, d.close()) }()
	content, bucket, err := d.content(ctx, store.Bucket{})
	if err != nil {
		return b, err
	}
	if c.Origin.DatabaseFile != "" { // another origin may have received uploads
		if err := upload.Fetch(ctx, filepath.Join(c.Node.DataDir, "uploads"), bucket, log); err != nil {
			return b, err
		}
	}
	videos, err := catalog.Open(catalog.Config{}, d.db)
	if err != nil {
		return b, err
	}
	effective, err := studio.Effective(c)
	if err != nil {
		return b, err
	}
	a, err := backup.OpenPlace(ctx, effective.Backup, true, log)
	if err != nil {
		return b, err
	}
	source := backup.NodeSource(c, v.Version, backup.Databases{DB: d.db, Events: d.events}, content, videos.Title)
	s, err := a.Create(ctx, source, to(watch))
	if err == nil && c.Backup.Keep > 0 && d.history.MayDelete() {
		_, err = a.Prune(ctx, source.Node, c.Backup.Keep)
	}
	return cli.Backup(s.Summary()), err
}
