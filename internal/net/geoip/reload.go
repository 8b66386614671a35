package geoip

import (
	"context"
	"os"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/process/sharedtick"
)

// checkEvery is how soon a replaced file is noticed.
const checkEvery = 10 * time.Second

// Changed returns a channel that is closed when a file was replaced. Call it before the other methods, or
// you may miss a change in between.
func (d *DB) Changed() <-chan struct{} {
	d.mu.RLock()
	defer d.mu.RUnlock()
	return d.changed
}

// Run reads files again that change, until ctx ends. If the new file is damaged, the old one stays in use.
func (d *DB) Run(ctx context.Context, log *zap.Logger) error {
	tick := sharedtick.Ticker(checkEvery)
	defer tick.Stop()
	seen := map[string]time.Time{} // damaged files, so that each is reported once
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
			d.reload(log.Named("geoip"), seen)
		}
	}
}

func (d *DB) reload(log *zap.Logger, damaged map[string]time.Time) {
	was := d.current()
	files := slices.Clone(was)
	replaced := false
	for i, f := range files {
		info, err := os.Stat(f.path)
		if err != nil || info.ModTime().Equal(f.modified) && info.Size() == f.size || info.ModTime().Equal(damaged[f.path]) {
			continue // a file that is being replaced may be missing for a moment
		}
		next, err := readFile(f.path)
		if err != nil {
			damaged[f.path] = info.ModTime()
			log.Warn("new database not used", zap.Error(err))
			continue
		}
		log.Info("new database in use", zap.String("file", f.path), zap.Time("built", next.db.Metadata.BuildTime()))
		files[i], replaced = next, true
	}
	if !replaced {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if slices.Equal(d.files, was) { // else Replace came in between
		d.files = files
		d.notify()
	}
}

// Replace makes d use the networks and files of another DB.
func (d *DB) Replace(with *DB) {
	networks, files := with.configured(), with.current()
	d.mu.Lock()
	defer d.mu.Unlock()
	d.networks, d.files = networks, files
	d.notify()
}

// notify closes the channel of Changed. The caller holds d.mu.
func (d *DB) notify() {
	close(d.changed)
	d.changed = make(chan struct{})
}
