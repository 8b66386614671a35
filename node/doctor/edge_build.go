//go:build edge

package doctor

import (
	"context"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/node/damage"
)

const (
	missing = "this build of streamgate has only the edge role"
	useFull = "use the full build, or leave the role out"
)

func checkOrigin(context.Context, conf.Config) []cli.Finding {
	return []cli.Finding{bad("origin role", useFull, missing)}
}

func checkWorker(context.Context) []cli.Finding {
	return []cli.Finding{bad("worker role", useFull, missing)}
}

func checkChains(context.Context, []conf.Chain) []cli.Finding {
	return []cli.Finding{bad("watcher role", useFull, missing)}
}

func damagedUploads(conf.Config) damage.Problems { return nil }
