//go:build !edge

package doctor

import (
	"context"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/actors/admin/trust"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/origin/transfer/replica"
)

// checkReplica describes a database that follows the primary in another region, or that a promotion has replaced. It
// returns nil for any other.
func checkReplica(ctx context.Context, c conf.Config, url string, isReadOnly bool) []cli.Finding {
	known, _ := trust.ReadPromotions(c.Node.DataDir) // the node does not start with an unreadable record
	if !isReadOnly && len(known) == 0 {
		return nil
	}

	s, err := inspectReplica(ctx, c, url)
	switch {
	case err != nil:
		return []cli.Finding{bad("database", "check the connection string, origin.content and origin.master_key_file",
			"its part in replication is unknown: %s", fault.Detail(err))}
	case known.Replaced(s.Database):
		why := replica.Fenced(known[s.Database.ID])
		return []cli.Finding{bad("database", why.Fix, "%s", why.Says)}
	case !isReadOnly || !s.Database.Replica:
		return nil
	}

	lags := fmt.Sprintf("the database is %v behind", s.DatabaseLag.Round(time.Second))
	if s.BucketLag != nil {
		lags += fmt.Sprintf(", and the bucket %v", s.BucketLag.Round(time.Second))
	}

	out := []cli.Finding{
		good("database", "a replica of the primary in %s; this origin takes over when it is promoted", s.Primary),
		good("replica lag", "%s", lags),
	}
	for _, p := range s.Problems {
		out = append(out, bad("replica", p.Fix, "%s", p.Says))
	}
	return out
}

func inspectReplica(ctx context.Context, c conf.Config, url string) (replica.Status, error) {
	self, err := replica.Describe(c)
	if err != nil {
		return replica.Status{}, err
	}

	at := c.Origin.Content
	if (location{Content: at}).isMissingFolder() { // opening it would create it
		return replica.Status{}, fmt.Errorf("%s does not exist", at.URL)
	}
	bucket, err := objects.Open(objects.Config{
		URL: at.URL, CredentialsFile: at.CredentialsFile, CAFile: at.CAFile, Env: conf.AWSVariables(), Patience: time.Nanosecond,
	})
	if err != nil {
		return replica.Status{}, err
	}

	monitor, err := replica.NewMonitor(ctx, self, url, bucket)
	if err != nil {
		return replica.Status{}, err
	}
	defer monitor.Close()
	return monitor.Inspect(ctx)
}
