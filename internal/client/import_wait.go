package client

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	importPoll = 500 * time.Millisecond
	// maxImportStarts bounds how often an import is started. An origin that restarts forgets
	// the import; an import that crashes the origin must not do so for ever.
	maxImportStarts = 5
)

// awaitImport starts the import of an uploaded archive and waits until it is done.
func (t *carImport) awaitImport(ctx context.Context, a archiveStatus) (archiveStatus, error) {
	const op = "internal/client.awaitImport"
	tick := time.NewTicker(importPoll)
	defer tick.Stop()
	starts := 0
	for {
		switch {
		case a.State == "imported" && a.Result != nil:
			return a, nil
		case a.State == "refused" && a.Problem != nil:
			err := a.Problem.Fault("internal/client.Import")
			if derr := t.deleteUpload(ctx, t.uploadURL(a)); derr != nil {
				t.w.note("cannot delete the rejected upload: " + derr.Error())
			}
			return a, fault.New(op, fault.KindOf(err), "%s was refused, and nothing was changed: %w", t.file, err)
		case a.State == "importing":
			t.w.checked(a.Checked, a.Size)
		case starts > 0 && a.Problem != nil:
			err := a.Problem.Fault("internal/client.Import")
			return a, fault.New(op, fault.KindOf(err), "not imported, and nothing was changed: %w; the origin keeps all of %s until %s: correct the problem and run the command again, then nothing is sent again",
				err, t.file, localMinute(a.ExpiresAt))
		case starts == maxImportStarts:
			return a, fault.New(op, fault.Unavailable, "the origin restarted %d times during the import: check its log", starts-1)
		default:
			starts++
			next, err := t.startImport(ctx, a.Upload)
			if err != nil {
				return a, err
			}
			if a = next; a.State != "uploaded" || a.Problem != nil {
				continue
			}
		}
		select {
		case <-ctx.Done():
			return a, t.stopped()
		case <-tick.C:
		}
		next, err := t.callArchive(ctx, http.MethodGet, a.Upload)
		if err != nil {
			return a, err
		}
		a = next
	}
}

// startImport asks the origin to import an upload. A conflict may mean that an earlier
// request arrived but its answer was lost.
func (t *carImport) startImport(ctx context.Context, upload string) (archiveStatus, error) {
	a, err := t.callArchive(ctx, http.MethodPost, upload+fmt.Sprintf(":import?new=%v", t.asNew))
	if fault.KindOf(err) != fault.Conflict || err == nil {
		return a, err
	}
	current, gerr := t.callArchive(ctx, http.MethodGet, upload)
	if gerr != nil || current.New != t.asNew {
		return a, err
	}
	return current, nil
}

func (t *carImport) callArchive(ctx context.Context, method, path string) (archiveStatus, error) {
	a, err := retry(ctx, t.w, func() (a archiveStatus, err error) {
		return a, retryable(t.Call(ctx, method, "/v1/archives/"+path, nil, &a))
	})
	switch k := fault.KindOf(err); {
	case err == nil:
		return a, nil
	case ctx.Err() != nil:
		return a, t.stopped()
	case k == fault.Unavailable || k == fault.Internal || k == fault.TooMany:
		return a, fault.New("internal/client.callArchive", k, "the origin has all of %s: run the same command again to import it, nothing is sent again (%w)", t.file, err)
	}
	return a, err
}

// stopped is the error of a call whose context ended after the whole file had arrived.
func (t *carImport) stopped() error {
	return fault.New("internal/client.Import", fault.Unavailable, "stopped; the origin has all of %s: run the same command again to see the result", t.file)
}
