package cli

import (
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
)

func clusterMembersCmd(d Deps, api *apiFlags) *cobra.Command {
	return &cobra.Command{Use: "members", Aliases: []string{"list"}, Args: cobra.NoArgs,
		Short: "List the nodes with role, region, load, version and their view of the cluster and chains",
		Long: `List the nodes of the cluster. LOAD is the machine's load average, SESSIONS the number of open
sessions, and VIEWERS says whether new viewers are sent to an edge. VIEW is how many nodes a node
sees, and CHAINS the newest block that it knows of each chain.`,
		Example: "  streamgate cluster members\n  streamgate cluster members --json",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return withAPI(api, func(c *client.Client) error {
				all, err := client.All[clusterNode](cmd.Context(), c, client.Query{Path: "/v1/nodes", Name: "nodes"})
				if err != nil {
					return err
				}
				if api.json {
					return printJSON(d.Out, asPage("nodes", all))
				}
				tw := newTable(d.Out)
				fmt.Fprintln(tw, "NODE\tROLES\tREGION\tSTATE\tLOAD\tSESSIONS\tVIEWERS\tVERSION\tVIEW\tCHAINS")
				for _, n := range all.Entries {
					printMember(tw, n)
				}
				return tw.Flush()
			})
		}}
}

func printMember(w io.Writer, n clusterNode) {
	roles := make([]string, len(n.Roles))
	for i, r := range n.Roles {
		roles[i] = string(r)
	}
	front := fmt.Sprintf("%s\t%s\t%s", n.Name, strings.Join(roles, ","), n.Region)
	s := n.Status
	if s == nil {
		fmt.Fprintf(w, "%s\tno answer: %s\t\t\t%s\t%s\t\t\n", front, n.Error, newViewers(n.Steering), n.Version)
		return
	}
	if model.OnlyTranscodes(n.Roles) { // it reports nothing else
		fmt.Fprintf(w, "%s\tconnected\t\t\t-\t\t\t\n", front)
		return
	}
	state := "ready"
	switch {
	case s.Draining:
		state = "draining"
	case !s.Ready:
		state = "not ready: " + s.Reasons[0].Part
	}
	var chains []string
	for _, c := range s.Chains {
		chains = append(chains, fmt.Sprintf("%d at %d, %s", c.Chain, c.Head.Number, seenAgo(c.Age)))
	}
	fmt.Fprintf(w, "%s\t%s\t%.2f\t%d\t%s\t%s\t%d nodes for %s\t%s\n", front, state, s.Load, s.Sessions, newViewers(n.Steering), s.Version, s.ViewNodes,
		s.ViewAge.Round(time.Second), strings.Join(chains, "; "))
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
