package cli

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

const (
	drainPoll = 500 * time.Millisecond
)

// drainProgress says whether the viewers of a draining node have left.
type drainProgress struct {
	Players int    `json:"players"`
	Done    bool   `json:"done"`
	Reason  string `json:"reason"`
}

func clusterDrainCmd(d Deps, api *kit.API) *cobra.Command {
	var wait time.Duration
	cmd := &cobra.Command{Use: "drain NODE", Short: "Move a node's viewers to other edges and send it no new ones", Args: cobra.ExactArgs(1),
		Long: `Move a node's viewers to other edges and send it no new ones.

The drain lasts until undrain, or until the node's next orderly restart. If the node crashes, or
is down when you drain it, only undrain ends the drain.

--wait returns at once if no other edge can take the viewers, who then stay on this one.`,
		Example: "  streamgate cluster drain edge-1\n  streamgate cluster drain edge-1 --wait 2m   # return when its players have left",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				n, err := postNode(cmd.Context(), c, args[0], "drain")
				if err == nil && wait > 0 && n.AwaySince == nil {
					n, err = awaitDrained(cmd.Context(), d, c, args[0], wait)
				}
				if err != nil {
					return err
				}
				return printOrder(d, api, n, "is draining", "it drains when it returns, until 'streamgate cluster undrain "+args[0]+"'")
			})
		}}
	cmd.Flags().DurationVar(&wait, "wait", 0, "wait up to this long until no player has made a request for 10 s and the node's DNS answers have expired")
	return cmd
}

func clusterUndrainCmd(d Deps, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "undrain NODE", Short: "Let a drained node accept viewers again", Args: cobra.ExactArgs(1),
		Example: "  streamgate cluster undrain edge-1",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				n, err := postNode(cmd.Context(), c, args[0], "undrain")
				if err != nil {
					return err
				}
				state := "accepts viewers again"
				if s := n.Status; s != nil && s.Draining {
					state = "keeps draining for another reason: see 'streamgate cluster why " + args[0] + "'"
				}
				return printOrder(d, api, n, state, "it accepts viewers when it returns")
			})
		}}
}

func postNode(ctx context.Context, c *client.Client, node, verb string) (n listedNode, err error) {
	return n, c.Call(ctx, "POST", client.Path("/v1/nodes/%s:%s", node, verb), nil, &n)
}

// printOrder prints the result of an order: now for a node that has it, later for one that does not answer.
func printOrder(d Deps, api *kit.API, n listedNode, now, later string) error {
	switch {
	case n.AwaySince != nil:
		now = "is away; " + later
	case n.Status == nil:
		now = "does not answer; " + later
	}
	return printNode(d, api, n, now)
}

func printNode(d Deps, api *kit.API, n listedNode, state string) error {
	if api.JSON {
		return kit.PrintJSON(d.Out, n)
	}
	fmt.Fprintf(d.Out, "%s %s\n", n.Name, state)
	return nil
}

// awaitDrained polls until waiting longer would help no viewer.
func awaitDrained(ctx context.Context, d Deps, c *client.Client, node string, timeout time.Duration) (listedNode, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	tick := time.NewTicker(drainPoll)
	defer tick.Stop()
	said, players := "", 0
	for {
		var n listedNode
		err := c.Call(ctx, "GET", client.Path("/v1/nodes/%s", node), nil, &n)
		if err == nil && n.AwaySince != nil {
			return n, nil
		}
		if s := n.Status; err == nil && s != nil {
			if !s.Draining && (n.Orders == nil || !n.Orders.Drain) {
				return n, fmt.Errorf("%s has stopped draining: it was undrained or restarted", node)
			}
			p := *cmp.Or(n.Drain, &drainProgress{Reason: "it has not received the order yet"})
			if line := p.describe(s.Requests); line != said {
				said, players = line, p.Players
				fmt.Fprintf(d.Err, "%s: %s\n", node, line)
			}
			if p.Done {
				return n, nil
			}
		}
		select {
		case <-ctx.Done():
			switch {
			case said == "":
				return n, fmt.Errorf("%s did not answer within %v; it keeps draining", node, timeout)
			case players > 0:
				said += ". Players such as ffmpeg never change edges: wait until they finish, or restart the node within a second"
			}
			return n, fmt.Errorf("%s keeps draining after %v: %s", node, timeout, said)
		case <-tick.C:
		}
	}
}

func (p drainProgress) describe(requests int) string {
	counts := kit.Counted(requests, "request") + " in progress"
	if p.Players > 0 {
		counts = kit.Counted(p.Players, "player") + " still returning, " + counts
	}
	return counts + "; " + p.Reason
}
