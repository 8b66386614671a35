package cli

import (
	"fmt"
	"io"
)

// secretReplacement is how far a new secret of the cluster has got.
type secretReplacement struct {
	Replaced bool          `json:"replaced"`
	Reason   string        `json:"reason,omitempty"`
	Pending  []pendingNode `json:"pending"`
	Unsaved  []pendingNode `json:"unsaved"`
}

func (s *secretReplacement) print(w io.Writer) {
	if s.Replaced {
		fmt.Fprintln(w, "the cluster secret is replaced; viewers stay signed in")
	} else {
		fmt.Fprintln(w, "the old cluster secret is still in use; the replacement continues on its own")
	}
	if s.Reason != "" {
		fmt.Fprintln(w, "  "+s.Reason)
	}
	for _, p := range s.Pending {
		fmt.Fprintf(w, "  %s does not have the new one yet: %s\n", p.Node, p.Reason)
	}
	for _, p := range s.Unsaved {
		fmt.Fprintf(w, "  %s has it only in memory (%s): copy the file of another node there before it restarts\n", p.Node, p.Reason)
	}
}

func (s *secretReplacement) printCA(w io.Writer) {
	switch {
	case s.Replaced:
		fmt.Fprintln(w, "the CA is replaced, and all nodes have new certificates; open invitations no longer work")
	case s.Reason != "":
		fmt.Fprintf(w, "the old CA is still accepted: %s\n", s.Reason)
	default:
		fmt.Fprintln(w, "the old CA is still accepted; the replacement continues on its own")
	}
	for _, p := range s.Pending {
		fmt.Fprintf(w, "  %s: %s\n", p.Node, p.Reason)
	}
}
