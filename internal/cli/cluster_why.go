package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

func clusterWhyCmd(d Deps, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "why NODE", Short: "Explain why a node is not ready, and how to fix it", Args: cobra.ExactArgs(1),
		Example: "  streamgate cluster why edge-1",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				n, err := getNode(cmd.Context(), c, args[0])
				if err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, n)
				}
				printWhy(d.Out, n)
				return nil // the exit code is 0 even if the node is not ready
			})
		}}
}

func printWhy(w io.Writer, n clusterNode) {
	if n.Status == nil {
		fmt.Fprintf(w, "%s does not answer: %s\nif it has just started, try again in a few seconds; otherwise check that its process runs and that the origin can reach its actor port\n", n.Name, n.Error)
	}
	s := n.Steering
	switch {
	case n.Status == nil || !n.Status.Ready:
	case s != nil && s.State == "down":
		fmt.Fprintf(w, "%s is ready, but gets no viewers\n", n.Name)
	default:
		fmt.Fprintf(w, "%s is ready\n", n.Name)
	}
	if s != nil && s.Reason == "it is "+s.State {
		fmt.Fprintf(w, "new viewers: none, because %s\n", kit.Printable(s.Reason))
	} else if s != nil && (s.State != "up" || s.Reason != "") {
		reason, advice := steeringReason(n)
		fmt.Fprintf(w, "new viewers: %s: %s\n", s.State, kit.Printable(reason))
		if advice != "" && n.Status != nil { // the process runs, so the fault is on the way to it
			fmt.Fprintln(w, advice)
		}
	}
	if n.Status == nil {
		return
	}
	for _, r := range n.Status.Reasons {
		fmt.Fprintf(w, "%s: %s\n", r.Part, kit.Printable(r.Reason))
	}
	for _, r := range n.Status.Warnings {
		fmt.Fprintf(w, "warning, %s: %s\n", r.Part, kit.Printable(r.Reason))
	}
}

// steeringReason expands the reason of a failed health check, "OBSERVERS: ERROR", which by itself reads
// as a fault of the observers. If they could not reach the edge, it also says what to check.
func steeringReason(n clusterNode) (reason, advice string) {
	for _, r := range n.Steering.Reports {
		observers, rest, found := strings.Cut(n.Steering.Reason, ": "+r.Reason)
		if !found {
			continue
		}
		if problem, tried := strings.CutPrefix(r.Reason, "failed its trial: "); tried {
			return fmt.Sprintf("%s found that its release fails the trial: %s%s", observers, problem, rest), ""
		}
		problem, overUDP := strings.CutPrefix(r.Reason, "HTTP/3: ")
		verb := "could not reach"
		switch {
		case strings.HasPrefix(problem, "not ready"): // the edge answered
			verb = "checked"
		case overUDP:
			advice = "check that firewalls and port forwards pass UDP on that port, or set edge.http3 to false"
		default:
			advice = "check that node.public_addresses and edge.public_url are right, and that firewalls and port forwards pass TCP and UDP on that port to edge.addr"
		}
		return fmt.Sprintf("%s %s the edge's public URL %s: %s%s", observers, verb, n.PublicURL, r.Reason, rest), advice
	}
	return n.Steering.Reason, ""
}
