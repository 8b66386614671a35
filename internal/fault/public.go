package fault

import (
	"errors"
	"net"
	"net/http"
	"net/url"
)

// noAnswer is what people read about a failed connection if no package on the way has better advice.
const noAnswer = "an upstream server did not respond: try again"

// Hide is As for an error whose text is for operators alone, such as that of a failed connection, which
// has internal addresses. Everybody else reads says: what failed, and what to do.
func Hide(op string, k Kind, says string, err error) error {
	if err == nil {
		return nil
	}
	return &Error{Op: op, Kind: k, Field: FieldOf(err), Err: err, Says: says}
}

// Public returns what the person who made the request may read. That is Detail, unless the error hides
// it or comes from a connection to another server.
func Public(err error) string {
	var e *Error
	for at := err; errors.As(at, &e); at = e.Err {
		if e.Says != "" {
			return e.Says
		}
	}
	if HTTPStatus(KindOf(err)) >= http.StatusInternalServerError && OfConnection(err) {
		return noAnswer
	}
	return Detail(err)
}

// OfConnection reports whether the text of err is that of a failed connection, which names its ends.
func OfConnection(err error) bool {
	var request *url.Error
	var link *net.OpError
	var name *net.DNSError
	return errors.As(err, &request) || errors.As(err, &link) || errors.As(err, &name)
}
