package acme

import (
	"strings"
	"testing"

	"github.com/mholt/acmez/v3/acme"
)

func TestProblemsAreExplained(t *testing.T) {
	proof := acme.Authorization{Identifier: acme.Identifier{Type: "dns", Value: "watch.video.test"}}
	for _, c := range []struct {
		challenge Challenge
		problem   acme.Problem
		says, fix string
	}{
		{DNS, acme.Problem{Type: acme.ProblemTypeDNS, Detail: "NXDOMAIN", Resource: proof},
			"could not resolve _acme-challenge.watch.video.test (NXDOMAIN)", "Delegate the zone video.test to the cluster's DNS servers"},
		{TLSALPN, acme.Problem{Type: acme.ProblemTypeConnection, Detail: "timeout", Resource: proof}, "could not reach this node as watch.video.test", "open port 443"},
		{HTTP, acme.Problem{Type: acme.ProblemTypeDNS, Resource: proof}, "could not resolve watch.video.test", "open port 80"},
		{DNS, acme.Problem{Type: acme.ProblemTypeCAA, Resource: proof}, "CAA records", "dns.caa"},
		{DNS, acme.Problem{Type: acme.ProblemTypeExternalAccountRequired}, "account", "acme.eab_key_id"},
		{DNS, acme.Problem{Type: acme.ProblemTypeMalformed, Subproblems: []acme.Subproblem{{Problem: acme.Problem{Type: acme.ProblemTypeRejectedIdentifier, Detail: "policy"},
			Identifier: acme.Identifier{Value: "edge-1.video.test"}}}}, "does not issue certificates for edge-1.video.test (policy)", "public domain"},
	} {
		k := &Renewer{Config: Config{Names: []string{"edge-1.video.test"}, Challenge: c.challenge}}
		if got := k.explainProblem(c.problem); !strings.Contains(got.Says, c.says) || !strings.Contains(got.Fix, c.fix) {
			t.Errorf("%s: %q, %q", c.problem.Type, got.Says, got.Fix)
		}
	}
}
