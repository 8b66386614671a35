package cli

import (
	"crypto/x509"
	"errors"
	"fmt"
	"strings"
	"syscall"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
)

// message formats an error for people: without the names of operations, and with advice if there
// is any.
func message(err error) string {
	text := err.Error()
	var f *fault.Error
	for rest := err; errors.As(rest, &f); rest = f.Err {
		if f.Op != "" {
			text = strings.Replace(text, f.Op+": ", "", 1)
		}
	}
	if field := fault.FieldOf(err); !strings.Contains(text, field) {
		text = field + ": " + text
	}
	if advice := originAdvice(err); advice != "" {
		text += ": " + advice
	} else if errors.Is(err, syscall.EADDRINUSE) {
		text += ": stop the program or node that uses this port, or choose another one"
	}
	return text
}

// originAdvice says what to do about a failed call to an origin, empty if unknown.
func originAdvice(err error) string {
	var unreachable *client.UnreachableError
	var ca x509.UnknownAuthorityError
	isUnreachable := errors.As(err, &unreachable)
	switch {
	case errors.As(err, &ca) && isUnreachable && unreachable.CAFile != "":
		return "the CA in " + unreachable.CAFile + " did not issue the server's certificate: unset --ca and STREAMGATE_CA if a public authority did"
	case errors.As(err, &ca):
		return "set --ca or STREAMGATE_CA to the file with the cluster's CA"
	case isUnreachable && errors.Is(err, syscall.ECONNREFUSED):
		return "start an origin there, or set --server or STREAMGATE_SERVER to where one runs"
	}
	return ""
}

// chainError adds what to do if the chain's RPC endpoint is down.
func chainError(err error) error {
	if errors.Is(err, syscall.ECONNREFUSED) {
		return fmt.Errorf("%w: set --rpc to a running RPC endpoint of the chain", err)
	}
	return err
}

// txError is chainError for transactions. An invalid argument is a usage error.
func txError(err error) error {
	if fault.KindOf(err) == fault.Invalid {
		return kit.Usage(err)
	}
	return chainError(err)
}
