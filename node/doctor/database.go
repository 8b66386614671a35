//go:build !edge

package doctor

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/internal/textfile"
)

// checkDatabase checks the PostgreSQL database that a file names. It changes nothing and takes no lease.
func checkDatabase(ctx context.Context, file string) []cli.Finding {
	const what = "database"
	url, err := textfile.ReadFile(file)
	if err != nil {
		return []cli.Finding{bad(what, "write the connection string into the file that origin.database_file names, and let the node's user read it", "%v", err)}
	}
	r, err := postgres.Inspect(ctx, strings.TrimSpace(string(url)))
	if err != nil {
		return []cli.Finding{bad(what, "check the connection string in "+file+", that the server runs, and that this machine may connect to it", "%s", fault.Detail(err))}
	}
	var out []cli.Finding
	if !slices.ContainsFunc(r.Problems, func(p postgres.Problem) bool { return p.Fatal }) {
		state := "no origin leads"
		if r.Leader != "" {
			state = fmt.Sprintf("%s leads", r.Leader)
		} else if !r.Tables {
			state = "its tables are made when the node starts"
		}
		out = append(out, good(what, "PostgreSQL %s, round trip %v, %s", r.Version, r.RoundTrip.Round(10*time.Microsecond), state))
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
