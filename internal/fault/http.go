package fault

import (
	"encoding/json"
	"errors"
	"io"
	"math/rand/v2"
	"net/http"
	"strconv"
	"strings"
)

// ProblemBase is the prefix of every problem type (RFC 9457, 3.1.1).
const ProblemBase = "https://streamgate.dev/problems/"

// Problem is the body of an error response (RFC 9457).
type Problem struct {
	Type    string `json:"type"`
	Title   string `json:"title"`
	Status  int    `json:"status"`
	Detail  string `json:"detail,omitempty"`
	Field   string `json:"field,omitempty"`      // JSON pointer or name of the wrong input
	Request string `json:"request_id,omitempty"` // for questions to an operator
	// Further members by problem type, for example rule and satisfy of a denial.
	Rule    string `json:"rule,omitempty"`
	Satisfy string `json:"satisfy,omitempty"`
	Receipt any    `json:"receipt,omitempty"`
	// Edges are those with room for a viewer whom this one turned away, best first.
	Edges []string `json:"edges,omitempty"`
	// Shared is the URL of the name that all edges share, where the viewer may be signed in.
	Shared string `json:"shared,omitempty"`
	// Token is a login with which the viewer can open the video at one of Edges within a minute.
	Token string `json:"token,omitempty"`
	// Signer is the account whose key signed a login message for another account.
	Signer string `json:"signer,omitempty"`
}

var statuses = map[Kind]int{
	Invalid: http.StatusBadRequest, Unauthorized: http.StatusUnauthorized, Forbidden: http.StatusForbidden,
	NotFound: http.StatusNotFound, Conflict: http.StatusConflict, TooLarge: http.StatusRequestEntityTooLarge,
	Unsupported: http.StatusUnprocessableEntity, TooMany: http.StatusTooManyRequests,
	Stale: http.StatusServiceUnavailable, Unavailable: http.StatusServiceUnavailable,
	Revoked: http.StatusForbidden, Expired: http.StatusUnauthorized, Corrupt: http.StatusBadGateway,
	SeatsTaken: http.StatusForbidden, Upcoming: http.StatusConflict, Changed: http.StatusPreconditionFailed,
}

// HTTPStatus is the status code of a Kind.
func HTTPStatus(k Kind) int {
	if s, ok := statuses[k]; ok {
		return s
	}
	return http.StatusInternalServerError
}

// ProblemOf makes the response for err. Internal errors have no detail, because it could
// reveal internals.
func ProblemOf(err error) Problem {
	k := KindOf(err)
	p := Problem{Type: ProblemBase + k.String(), Title: http.StatusText(HTTPStatus(k)), Status: HTTPStatus(k), Field: FieldOf(err)}
	if k != Internal {
		p.Detail = Public(err)
	}
	return p.shortened()
}

// Bounds of Retry-After in seconds. The value is random, so that clients that were rejected
// together do not retry together.
const (
	retryFrom, retryTo         = 1, 3
	retryFullFrom, retryFullTo = 2, 10
)

// RetryWhenFull sets a longer Retry-After for a server at capacity, which needs time until
// there is room.
func RetryWhenFull(h http.Header) { retryAfter(h, retryFullFrom, retryFullTo) }

func retryAfter(h http.Header, from, to int) {
	h.Set("Retry-After", strconv.Itoa(from+rand.IntN(to-from+1)))
}

// WriteProblem sends p as application/problem+json, uncacheable. 503 and 429 get a
// Retry-After of 1 to 3 s, unless the header is already set.
func WriteProblem(w http.ResponseWriter, p Problem) { WriteProblemWith(w, p.Status, p.shortened()) }

// WriteProblemWith is WriteProblem for a problem with members of its own, in a struct that has a
// Problem embedded.
func WriteProblemWith(w http.ResponseWriter, status int, p any) {
	h := w.Header()
	h.Set("Content-Type", "application/problem+json")
	h.Set("Cache-Control", "no-store")
	if status == http.StatusServiceUnavailable || status == http.StatusTooManyRequests {
		if h.Get("Retry-After") == "" {
			retryAfter(h, retryFrom, retryTo)
		}
	}
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(p) // fails only if the client is gone
}

// maxProblemBytes limits how much of an error response is read.
const maxProblemBytes = 1 << 20

// FromResponse converts an error response to an Error. The Kind comes from the problem type,
// or from the status if the body is not a problem. The caller closes the body.
func FromResponse(op string, resp *http.Response) error {
	var p Problem
	err := json.NewDecoder(io.LimitReader(resp.Body, maxProblemBytes)).Decode(&p)
	if err != nil || p.Status == 0 {
		return &Error{Op: op, Kind: kindOfStatus(resp.StatusCode), Err: errors.New(resp.Status)}
	}
	return p.fault(op, resp.StatusCode)
}

// Fault converts a problem that is part of a larger response to an Error.
func (p Problem) Fault(op string) error { return p.fault(op, p.Status) }

func (p Problem) fault(op string, status int) error {
	text := p.Detail
	if text == "" {
		text = p.Title
	}
	for _, extra := range []string{p.Rule, p.Satisfy} {
		if extra != "" {
			text += "; " + extra
		}
	}
	return &Error{Op: op, Kind: kindOfProblem(p, status), Field: p.Field, Err: errors.New(text)}
}

func kindOfProblem(p Problem, status int) Kind {
	name := p.Type[strings.LastIndex(p.Type, "/")+1:]
	for k, n := range names {
		if n == name {
			return Kind(k)
		}
	}
	return kindOfStatus(status)
}

// kindOfStatus returns the first Kind with a status. 410 Gone counts as NotFound.
func kindOfStatus(status int) Kind {
	if status == http.StatusGone {
		return NotFound
	}
	for k := range names {
		if s, ok := statuses[Kind(k)]; ok && s == status {
			return Kind(k)
		}
	}
	return Internal
}
