package cli

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
)

// gateTarget is the videos whose gate is about to be replaced.
type gateTarget struct {
	Videos []string `json:"videos,omitempty"`
	Series string   `json:"series,omitempty"`
}

// askBeforeOpening asks if a gate would open some videos to more people.
func askBeforeOpening(ctx context.Context, p *kit.Prompt, api *client.Client, gate json.RawMessage, of gateTarget) error {
	if !p.IsWanted() || len(gate) == 0 {
		return nil
	}
	in := struct {
		Gate json.RawMessage `json:"gate"`
		gateTarget
	}{gate, of}
	var out struct {
		Opened    int
		Everybody bool
	}
	err := api.Call(ctx, "POST", "/v1/gates:compare", in, &out)
	switch kind := fault.KindOf(err); {
	case err == nil && out.Opened == 0:
		return nil
	case err == nil:
	case kind == fault.Invalid: // the change itself will be refused, with a better message
		return nil
	default: // release 0.4 lacks the route, and test keys may not use it
		return p.Ask(ctx, "This may open gated videos to more people. They could not be counted: "+fault.Detail(err))
	}
	whom := "more people"
	if out.Everybody {
		whom = "everybody"
	}
	statement := fmt.Sprintf("This opens %s to %s.", kit.Counted(out.Opened, "gated video"), whom)
	if of.Series != "" && out.Everybody {
		statement += " For one free episode, use 'streamgate video set VIDEO --free' instead."
	}
	return p.Ask(ctx, statement)
}
