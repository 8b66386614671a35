package store

import (
	"context"
	"time"
)

// Purge deletes the objects that are due, as if some hours had passed, and without pauses.
func (o *Objects) Purge(ctx context.Context, hours int) error {
	o.pause, o.History.now = 0, func() time.Time { return time.Now().Add(time.Duration(hours) * time.Hour) }
	defer func() { o.History.now = time.Now }()
	return o.purge(ctx)
}

// Verify reports whether the database has lost commits, as Run does every second.
func (h *History) Verify() (lost bool, err error) {
	err = h.verify()
	return h.lost.Load(), err
}
