package cli

import (
	"cmp"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
)

// clockTolerance is the difference between two nodes' clocks from which an operator is warned.
const clockTolerance = 5 * time.Second

// listedNode is a clusterNode with what the cluster holds for it.
type listedNode struct {
	clusterNode
	AwaySince   *time.Time       `json:"away_since,omitempty"`
	TrialStage  model.TrialStage `json:"trial,omitempty"`
	Orders      *nodeOrders      `json:"orders,omitempty"`
	Drain       *drainProgress   `json:"drain,omitempty"`
	ClockOffset time.Duration    `json:"clock_offset_ns,omitempty"`
	Standby     bool             `json:"standby,omitempty"`
}

type nodeOrders struct {
	Drain  bool `json:"drain"`
	Weight *int `json:"weight,omitempty"` // that the node has not received yet
}

func clusterMembersCmd(d Deps, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "members", Aliases: []string{"list"}, Args: cobra.NoArgs,
		Short: "List the nodes with role, region, load, version and their view of the cluster and chains",
		Long: `List the nodes of the cluster. LOAD is how much of an edge's capacity is in use, as steering sees
it, SESSIONS the number of open sessions, and VIEWERS says whether new viewers are sent to an edge.
WEIGHT is its share of the nearby viewers, and TRIAL how far a node's release has proved itself.
VIEW is how many nodes a node sees, and CHAINS the newest block that it knows of each chain.`,
		Example: "  streamgate cluster members\n  streamgate cluster members --json",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return api.With(func(c *client.Client) error {
				all, err := client.All[listedNode](cmd.Context(), c, client.Query{Path: "/v1/nodes", Name: "nodes"})
				if err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, kit.AsPage("nodes", all))
				}
				tw := kit.NewTable(d.Out)
				fmt.Fprintln(tw, "NODE\tROLES\tREGION\tSTATE\tLOAD\tSESSIONS\tVIEWERS\tVERSION\tWEIGHT\tTRIAL\tVIEW\tCHAINS")
				for _, n := range all.Entries {
					printMember(tw, n)
				}
				if err := tw.Flush(); err != nil {
					return err
				}
				warnOfClocks(d.Err, all.Entries)
				warnOfReplicas(d.Err, all.Entries)
				return nil
			})
		}}
}

func printMember(w io.Writer, n listedNode) {
	roles := make([]string, len(n.Roles))
	for i, r := range n.Roles {
		roles[i] = string(r)
	}
	if n.Standby {
		roles = append(roles, "standby")
	}

	front := fmt.Sprintf("%s\t%s\t%s", n.Name, strings.Join(roles, ","), n.Region)
	s := n.Status
	if s == nil {
		viewers := newViewers(n.Steering)
		if n.Orders != nil && n.Orders.Drain {
			viewers = "draining"
		}
		fmt.Fprintf(w, "%s\tno answer: %s\t\t\t%s\t%s\t%s\t\t\t\n", front, n.Error, viewers, n.Version, n.weight())
		return
	}
	if model.OnlyTranscodes(n.Roles) { // it reports nothing else
		fmt.Fprintf(w, "%s\tconnected\t\t\t-\t\t\t\t\t\n", front)
		return
	}
	state := "ready"
	switch {
	case n.TrialStage == model.TrialFailed:
		state = "failed its trial"
	case n.TrialStage == model.TrialWaiting:
		state = "on trial"
	case s.Draining:
		state = "draining"
	case len(s.Reasons) > 0:
		state = "not ready: " + s.Reasons[0].Part
	}
	var chains []string
	listed := map[model.ChainID]bool{} // a node with several roles reports a chain for each
	for _, c := range s.Chains {
		if listed[c.Chain] {
			continue
		}
		listed[c.Chain] = true
		chains = append(chains, fmt.Sprintf("%d at %d, %s", c.Chain, c.Head.Number, seenAgo(c)))
	}
	load := "-"
	if n.Has(model.EdgeRole) {
		load = fmt.Sprintf("%d%%", n.Busy)
	}
	fmt.Fprintf(w, "%s\t%s\t%s\t%d\t%s\t%s\t%s\t%s\t%d nodes for %s\t%s\n", front, state, load, s.Sessions, newViewers(n.Steering), s.Version,
		n.weight(), cmp.Or(string(n.TrialStage), "-"), s.ViewNodes, s.ViewAge.Round(time.Second), strings.Join(chains, "; "))
}

// weight returns the weight that an edge has, or gets when it returns.
func (n listedNode) weight() string {
	switch {
	case n.Orders != nil && n.Orders.Weight != nil:
		return strconv.Itoa(*n.Orders.Weight)
	case n.Steering != nil:
		return strconv.Itoa(n.Steering.Weight)
	}
	return "-"
}

func warnOfClocks(w io.Writer, nodes []listedNode) {
	for _, n := range nodes {
		how := "ahead of"
		if n.ClockOffset < 0 {
			how = "behind"
		}
		if off := n.ClockOffset.Abs(); off >= clockTolerance {
			fmt.Fprintf(w, "warning: the clock of %s is %v %s this origin's, so certificates and logins may be refused: synchronise both (timedatectl set-ntp true)\n", n.Name, off, how)
		}
	}
}

func warnOfReplicas(w io.Writer, nodes []listedNode) {
	for _, n := range nodes {
		if n.Status == nil {
			continue
		}
		for _, warning := range n.Status.Warnings {
			if strings.HasPrefix(warning.Part, "replica-") {
				fmt.Fprintf(w, "warning: %s is not fit to take over: %s\n", n.Name, warning.Reason)
			}
		}
	}
}

// newViewers says whether DNS servers and other edges send viewers to an edge.
func newViewers(s *model.EdgeSteering) string {
	switch {
	case s == nil:
		return "-"
	case s.State != "up":
		return s.State
	case s.Weight < 100:
		return fmt.Sprintf("up, %d %%", s.Weight)
	case s.Reason != "":
		return "up, with trouble"
	}
	return "up"
}
