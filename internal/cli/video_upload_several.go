package cli

import (
	"context"
	"fmt"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// uploaded is what became of one of several files.
type uploaded struct {
	File  string        `json:"file"`
	Video model.VideoID `json:"video,omitempty"`
	Error string        `json:"error,omitempty"`
}

// uploadAll sends all files before it waits for any, so that the origin transcodes meanwhile.
func (u uploadFlags) uploadAll(ctx context.Context, d Deps, api *kit.API, c *client.Client, files []string) error {
	results := make([]uploaded, len(files))
	failed := 0
	var stop error // a failure that all further files would meet too
	fail := func(r *uploaded, err error) {
		failed++
		r.Error = message(err)
		if k := fault.KindOf(err); ctx.Err() != nil || k == fault.Unauthorized || k == fault.Forbidden || k == fault.Unavailable {
			stop = err
			return
		}
		fmt.Fprintln(d.Err, kit.Printable("failed: "+r.Error))
	}
	for i, file := range files {
		r := &results[i]
		if r.File = file; stop != nil {
			r.Error = "not sent"
			fmt.Fprintf(d.Err, "%s was not sent\n", kit.Printable(file))
			continue
		}
		fmt.Fprintf(d.Err, "%s (%d of %d)\n", kit.Printable(file), i+1, len(files))
		var err error
		if r.Video, err = u.send(ctx, d, api, c, file); err != nil {
			fail(r, err)
		} else if !api.JSON {
			fmt.Fprintf(d.Out, "%s\t%s\n", r.Video, kit.Printable(file))
		}
	}
	for i := range results {
		if r := &results[i]; u.wait && stop == nil && r.Error == "" {
			fmt.Fprintf(d.Err, "waiting for %s\n", kit.Printable(r.File))
			if err := awaitPackaged(ctx, d, c, r.Video, d.Err); err != nil {
				fail(r, err)
			}
		}
	}
	if api.JSON {
		if err := kit.PrintJSON(d.Out, results); err != nil {
			return err
		}
	}
	if stop != nil || failed == 0 {
		return stop
	}
	return fmt.Errorf("%d of %d files failed: run the command again with only those", failed, len(files))
}
