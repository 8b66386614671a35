package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/client"
)

func clusterWhyCmd(d Deps, api *apiFlags) *cobra.Command {
	return &cobra.Command{Use: "why NODE", Short: "Explain why a node is not ready, and how to fix it", Args: cobra.ExactArgs(1),
		Example: "  streamgate cluster why edge-1",
		RunE: func(cmd *cobra.Command, args []string) error {
			return withAPI(api, func(c *client.Client) error {
				n, err := getNode(cmd.Context(), c, args[0])
				if err != nil {
					return err
				}
				if api.json {
					return printJSON(d.Out, n)
				}
				printWhy(d.Out, n)
				return nil // the exit code is 0 even if the node is not ready
			})
		}}
}

func printWhy(w io.Writer, n clusterNode) {
	if n.Status == nil {
		fmt.Fprintf(w, "%s does not answer: %s\ncheck that its process runs and that the origin can reach its actor port\n", n.Name, n.Error)
		return
	}
	if n.Status.Ready {
		fmt.Fprintf(w, "%s is ready\n", n.Name)
	}
	if s := n.Steering; s != nil && (s.State != "up" || s.Reason != "") {
		fmt.Fprintf(w, "new viewers: %s: %s\n", s.State, printable(steeringReason(n)))
	}
	for _, r := range n.Status.Reasons {
		fmt.Fprintf(w, "%s: %s\n", r.Part, r.Reason)
	}
	for _, r := range n.Status.Warnings {
		fmt.Fprintf(w, "soon, %s: %s\n", r.Part, r.Reason)
	}
}

// steeringReason expands the reason of a failed health check, "OBSERVERS: ERROR", which by itself reads
// as a fault of the observers.
func steeringReason(n clusterNode) string {
	for _, r := range n.Steering.Reports {
		observers, rest, found := strings.Cut(n.Steering.Reason, ": "+r.Reason)
		if !found {
			continue
		}
		verb := "could not reach"
		if strings.HasPrefix(strings.TrimPrefix(r.Reason, "HTTP/3: "), "not ready") { // the edge answered
			verb = "checked"
		}
		return fmt.Sprintf("%s %s the edge's public URL %s: %s%s", observers, verb, n.PublicURL, r.Reason, rest)
	}
	return n.Steering.Reason
}
