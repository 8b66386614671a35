package acme

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	"github.com/mholt/acmez/v3/acme"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/obs/health"
)

// Failure is why the last order failed, in words for the operator.
type Failure struct {
	Says, Fix string
	Retry     time.Time // when the next order follows
	// OnlyOptional says that the order was only to add optional names.
	OnlyOptional bool
}

// explain turns the error of an order into words that say what to do.
func (k *Renewer) explain(err error) Failure {
	if p, ok := errors.AsType[acme.Problem](err); ok {
		return k.explainProblem(p)
	}
	var untrusted x509.UnknownAuthorityError
	var network net.Error
	switch kind := fault.KindOf(errors.Unwrap(err)); {
	case errors.As(err, &untrusted):
		return Failure{Says: "the certificate of " + k.Directory + " is not signed by a known CA", Fix: "Set acme.ca_file to the authority's CA if it is a private one"}
	case errors.As(err, &network), errors.Is(err, context.DeadlineExceeded):
		return Failure{Says: fmt.Sprintf("the authority does not answer: %v", innermost(err)), Fix: "Check acme.directory, and that this machine may connect to it"}
	case kind == fault.Forbidden:
		return Failure{Says: fault.Detail(err), Fix: "Use https://NODE.ZONE as the node's public_url, with the node's name and cluster.zone"}
	}
	return Failure{Says: "the order failed: " + fault.Detail(err), Fix: "Check the settings below acme and the authority's status page"}
}

// refusedName returns the name that a problem is about, empty if it has none, and what is wrong with that name.
func refusedName(p acme.Problem) (string, acme.Problem) {
	for _, sub := range p.Subproblems {
		if sub.Identifier.Value != "" {
			return sub.Identifier.Value, sub.Problem
		}
	}

	a, _ := p.Resource.(acme.Authorization)
	return a.Identifier.Value, p
}

// explainProblem explains the authority's answer.
func (k *Renewer) explainProblem(p acme.Problem) Failure {
	name, p := refusedName(p)
	name = cmp.Or(name, strings.Join(k.allNames(), ", "))

	answer := fmt.Sprintf(" (%s)", strings.TrimSpace(p.Detail))
	switch p.Type {
	case acme.ProblemTypeRateLimited:
		return Failure{Says: "the authority's rate limit is reached" + answer, Fix: "Wait; the node retries automatically"}
	case acme.ProblemTypeCAA:
		return Failure{Says: "CAA records do not allow the authority to issue for " + name + answer, Fix: "Add the authority to dns.caa, or to the CAA records of the domain above"}
	case acme.ProblemTypeExternalAccountRequired:
		return Failure{Says: "the authority requires an account of its own" + answer, Fix: "Create one there, and set acme.eab_key_id and acme.eab_hmac_file"}
	case acme.ProblemTypeRejectedIdentifier, acme.ProblemTypeUnsupportedIdentifier:
		return Failure{Says: "the authority does not issue certificates for " + name + answer, Fix: "Use a public domain that belongs to you"}
	case acme.ProblemTypeInvalidContact, acme.ProblemTypeUnsupportedContact:
		return Failure{Says: "the authority does not accept the mail address " + k.Email + answer, Fix: "Correct acme.email"}
	case acme.ProblemTypeDNS, acme.ProblemTypeConnection, acme.ProblemTypeTLS, acme.ProblemTypeUnauthorized, acme.ProblemTypeIncorrectResponse:
		return Failure{Says: k.unproven(name, p.Type) + answer, Fix: k.howToProve(name)}
	}

	if _, isAboutProof := p.Resource.(acme.Authorization); isAboutProof {
		return Failure{Says: k.unproven(name, p.Type) + answer, Fix: k.howToProve(name)}
	}
	return Failure{Says: "the authority refused the order" + answer, Fix: "Check the settings below acme and the authority's status page"}
}

// unproven says what the authority tried in vain.
func (k *Renewer) unproven(name, problem string) string {
	switch {
	case k.Challenge == DNS:
		return "the authority could not resolve _acme-challenge." + name
	case problem == acme.ProblemTypeDNS:
		return "the authority could not resolve " + name
	}
	return "the authority could not reach this node as " + name
}

// howToProve says what the operator has to set up for the challenge.
func (k *Renewer) howToProve(name string) string {
	if k.Remedy != nil && k.Remedy(name) != "" {
		return k.Remedy(name)
	}

	switch k.Challenge {
	case DNS:
		_, zone, _ := strings.Cut(name, ".")
		return "Delegate the zone " + zone + " to the cluster's DNS servers: NS records for it in the domain above, and port 53 open for UDP and TCP"
	case HTTP:
		return "Point the address record of " + name + " at this node, and open port 80 in its firewall and in the provider's"
	}
	return "Point the address record of " + name + " at this node, and open port 443 for TCP in its firewall and in the provider's"
}

// Check reports an expired certificate, and why the authority issues no new one.
func (k *Renewer) Check() []health.Reason {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.trouble == nil {
		return nil
	}

	code, says := "certificate-not-issued", "no certificate from the authority: "
	switch {
	case k.trouble.OnlyOptional:
		code, says = "certificate-incomplete", "the certificate lacks a name: "
	case Covers(k.leaf, k.Names...):
		says = fmt.Sprintf("the certificate, which expires on %s, was not renewed: ", k.leaf.NotAfter.UTC().Format(time.DateTime))
	}
	return []health.Reason{{Code: code, Says: says + k.trouble.Says,
		Fix: fmt.Sprintf("%s. The next attempt is at %s", k.trouble.Fix, k.trouble.Retry.UTC().Format(time.TimeOnly+" MST")), Warning: true}}
}

func isLimit(err error) bool {
	var p acme.Problem
	return errors.As(err, &p) && p.Type == acme.ProblemTypeRateLimited
}

func innermost(err error) error {
	for {
		next := errors.Unwrap(err)
		if next == nil {
			return err
		}
		err = next
	}
}
