//go:build !edge

package doctor

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/store"
)

// checkDatabase checks an origin's PostgreSQL database. It changes no row and takes no lease.
func checkDatabase(ctx context.Context, c conf.Config, within time.Duration) []cli.Finding {
	const what = "database"
	file := c.Origin.DatabaseFile
	url, err := textfile.ReadFile(file)
	if err != nil {
		return []cli.Finding{bad(what, "write the connection string into the file that origin.database_file names, and let the node's user read it", "%v", err)}
	}
	r, err := postgres.Inspect(ctx, strings.TrimSpace(string(url)))
	if r.Tables || postgres.IsReadOnly(err) {
		isReadOnly := r.ReadOnly || postgres.IsReadOnly(err)
		if found := checkReplica(ctx, c, strings.TrimSpace(string(url)), isReadOnly); found != nil {
			return found
		}
	}
	if err != nil {
		return []cli.Finding{bad(what, "check the connection string in "+file+", that the server runs, and that this machine may connect to it", "%s", fault.Detail(err))}
	}
	var out []cli.Finding
	if !slices.ContainsFunc(r.Problems, func(p postgres.Problem) bool { return p.Fatal }) {
		state := "no origin leads"
		switch {
		case r.Renewed:
			state = fmt.Sprintf("%s leads", r.Leader)
		case r.Leader != "":
			state = fmt.Sprintf("no origin renews the lease, which names %s until it expires", r.Leader)
		case !r.Tables:
			state = "its tables are made when the node starts"
		}
		out = append(out, good(what, "PostgreSQL %s, round trip %v, %s", r.Version, r.RoundTrip.Round(10*time.Microsecond), state))
		switch {
		case c.Origin.Content.URL == "":
		case r.Tables:
			out = append(out, checkCurrent(ctx, c, strings.TrimSpace(string(url)), within)...)
		default:
			out = append(out, checkUnused(ctx, c.Origin.Content, within)...)
		}
	}
	for _, p := range r.Problems {
		report := warn
		if p.Fatal {
			report = bad
		}
		out = append(out, report(what, p.Fix, "%s", p.Says))
	}
	return out
}

// checkUnused reports content that an empty database cannot use. It is silent if the content cannot be read, which its
// own check reports.
func checkUnused(ctx context.Context, at conf.Content, within time.Duration) []cli.Finding {
	if (location{Content: at}).isMissingFolder() {
		return nil // opening it would create it
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	err := store.CheckUnused(ctx, store.Bucket{Content: at, Patience: time.Nanosecond, Log: zap.NewNop()})
	if err == nil || fault.KindOf(err) != fault.Conflict {
		return nil
	}
	return []cli.Finding{bad("database state", "name the content's own database in origin.database_file, restore that database, or set origin.content.url to an unused location",
		"the database is empty, but its content is not: %s", fault.Detail(err))}
}

// checkCurrent reports whether the database is behind its content. It is silent if either cannot be read, which
// their own checks report.
func checkCurrent(ctx context.Context, c conf.Config, url string, within time.Duration) []cli.Finding {
	const what, runbook = "database state", " (docs/runbooks/older-database.md)"
	if (location{Content: c.Origin.Content}).isMissingFolder() { // opening it would create it
		return []cli.Finding{bad(what, "mount the folder, or name this database's own content in origin.content.url",
			"the database is in use, but %s does not exist", c.Origin.Content.URL)}
	}

	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	engine, err := postgres.Open(ctx, postgres.Config{URL: url, Node: "doctor", Log: zap.NewNop()})
	if err != nil {
		return nil
	}
	rows := kv.UseEngine(engine, zap.NewNop())
	defer rows.Close()
	s, err := store.Inspect(ctx, store.Bucket{Content: c.Origin.Content, Rows: rows, Patience: time.Nanosecond, Log: zap.NewNop()})
	switch {
	case err != nil && fault.KindOf(err) == fault.Conflict:
		return []cli.Finding{bad(what, "name this database's own content in origin.content.url", "%s", fault.Detail(err))}
	case err != nil:
		return nil
	case s.Behind:
		return []cli.Finding{bad(what, "use the database that used the content last, or run 'streamgate storage adopt'"+runbook, "the database is behind its content, so origins refuse it")}
	case s.Hold != nil:
		return []cli.Finding{warn(what, "decide, then run 'streamgate storage release'"+runbook, "deletion is on hold: %s", s.Hold.Reason)}
	}
	return []cli.Finding{good(what, "the database matches its content")}
}
