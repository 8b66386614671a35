package doctor

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
)

// stoppages describes each stoppage, with the role that prevents it in another region.
var stoppages = map[model.Stoppage]struct {
	says   string
	remedy model.Role
}{
	model.StopsPlayback:   {"all playback at once", model.EdgeRole},
	model.StopsDNS:        {"the zone's DNS", model.DNSRole},
	model.StopsGated:      {"gated videos within seconds", model.WatcherRole},
	model.StopsOrigins:    {"uploads, sales, shows and videos that nobody is watching, and all others after edge.origin_grace", ""},
	model.StopsSomeVideos: {"the uploads, sales and shows of its origins, and their videos after edge.origin_grace at the latest", ""},
}

// checkRegions says what the loss of each region would stop, going by the nodes that the running node sees.
func checkRegions(ctx context.Context, c conf.Config) []cli.Finding {
	var losses []model.RegionLoss
	if json.Unmarshal(askNode(ctx, c, "/regions"), &losses) != nil {
		return nil // an older release is running
	}
	return describeLosses(losses)
}

func describeLosses(losses []model.RegionLoss) (out []cli.Finding) {
	const what = "region loss"
	if len(losses) == 1 {
		return []cli.Finding{good(what, "all running nodes are in one region, so its loss would stop everything")}
	}

	for _, loss := range losses {
		var stops, roles []string
		for _, s := range loss.Stops {
			stops = append(stops, stoppages[s].says)
			if role := stoppages[s].remedy; role != "" {
				roles = append(roles, string(role))
			}
		}

		f := good(what, "losing %s would stop %s", cmp.Or(loss.Region, "the nodes without a region"), cmp.Or(strings.Join(stops, "; "), "nothing"))
		if len(roles) > 0 {
			f.Warning = true
			f.Fix = "add a node in another region: streamgate cluster invite --roles " + strings.Join(roles, ",")
		}
		if slices.Contains(loss.Stops, model.StopsGated) {
			f.Fix += ". A watcher that is already there needs the same chains"
		}
		out = append(out, f)
	}
	return out
}
