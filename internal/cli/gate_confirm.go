package cli

import (
	"context"
	"fmt"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/cli/shop"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
)

// confirmChange calls apply after one question about who gains and who loses by a change. p is nil for a new video or
// series, which nobody has.
func confirmChange(ctx context.Context, p *shop.LossPrompt, api *client.Client, change shop.Change, apply func() error) error {
	if p == nil {
		return apply()
	}

	var opening string
	if p.IsWanted() && len(change.Gate) > 0 {
		opening = describeOpening(ctx, api, change)
	}
	return p.Run(ctx, change, opening, apply)
}

// describeOpening says to whom a new gate opens videos; empty if to nobody new.
func describeOpening(ctx context.Context, api *client.Client, of shop.Change) string {
	in := shop.Change{Gate: of.Gate, Videos: of.Videos, Series: of.Series}
	var out struct {
		Opened    int
		Everybody bool
	}
	err := api.Call(ctx, "POST", "/v1/gates:compare", in, &out)
	switch kind := fault.KindOf(err); {
	case err == nil && out.Opened == 0:
		return ""
	case err == nil:
	case kind == fault.Invalid: // the change itself will be refused, with a better message
		return ""
	default: // test keys may not use the route
		return "This may open gated videos to more people. They could not be counted: " + fault.Detail(err)
	}

	whom := "anybody who meets the new gate"
	if out.Everybody {
		whom = "everybody"
	}
	statement := fmt.Sprintf("This opens %s to %s.", kit.Counted(out.Opened, "gated video"), whom)
	if of.Series != "" && out.Everybody {
		statement += " For one free episode, use 'streamgate video set VIDEO --free' instead."
	}
	return statement
}
