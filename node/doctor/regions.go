package doctor

import (
	"cmp"
	"context"
	"encoding/json"
	"regexp"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
)

// stoppages describes each stoppage, and how to prevent it.
var stoppages = map[model.Stoppage]struct {
	says   string
	remedy string
}{
	model.StopsPlayback:   {"all playback at once", "add an edge in another region"},
	model.StopsDNS:        {"the zone's DNS", "add a DNS server in another region"},
	model.StopsGated:      {"gated videos within seconds", "add a watcher of the same chains in another region"},
	model.StopsOrigins:    {"uploads, sales and shows. Only videos that are being watched elsewhere play on, for edge.origin_grace", ""},
	model.StopsSomeVideos: {"the uploads, sales and shows of its origins. Their videos play on for edge.origin_grace at most", ""},
}

// noOrigin finds the line of /readyz in which an edge reports an outage.
var noOrigin = regexp.MustCompile(`no-origin: (.*)`)

// outdatedNodes finds the line that names refused nodes. It explains an outage better than no-origin does.
var outdatedNodes = regexp.MustCompile(`outdated-nodes: (.*)`)

// contentMissing finds the line in which the leader reports what a promotion has lost.
var contentMissing = regexp.MustCompile(`content-missing: (.*)`)

// checkRegions says what the loss of each region would stop, going by the nodes that the running node sees.
func checkRegions(ctx context.Context, c conf.Config) []cli.Finding {
	_, readiness := askNode(ctx, c, "/readyz")
	if found := outdatedNodes.FindSubmatch(readiness); found != nil {
		return []cli.Finding{bad("releases", "see docs/upgrading.md#upgrading-from-older-releases", "%s", found[1])}
	}

	if found := noOrigin.FindSubmatch(readiness); found != nil {
		return []cli.Finding{bad("region loss", "see docs/runbooks/origin-lost.md, and do not restart this edge", "%s", found[1])}
	}

	if found := contentMissing.FindSubmatch(readiness); found != nil {
		return []cli.Finding{bad("region loss", "see docs/runbooks/standby-region.md", "%s", found[1])}
	}

	var losses []model.RegionLoss
	if ok, body := askNode(ctx, c, "/regions"); !ok || json.Unmarshal(body, &losses) != nil {
		return nil // the node is not running
	}
	return describeLosses(losses)
}

func describeLosses(losses []model.RegionLoss) (out []cli.Finding) {
	const what = "region loss"
	if len(losses) == 1 {
		return []cli.Finding{good(what, "all running nodes are in one region, so its loss would stop everything")}
	}

	for _, loss := range losses {
		region := cmp.Or(loss.Region, "the nodes without a region")
		if len(loss.Stops) == 0 {
			out = append(out, good(what, "losing %s would stop nothing", region))
		}

		for _, s := range loss.Stops {
			f := good(what, "losing %s would stop %s", region, stoppages[s].says)
			f.Fix = stoppages[s].remedy
			f.Warning = f.Fix != ""
			out = append(out, f)
		}
		if loss.StandbyRegion != "" {
			out = append(out, good(what, "the standby origin in %s takes over from %s when you promote its replica", loss.StandbyRegion, region))
		}
	}
	return out
}
